/** A test of a module that reads the installed features imports this first, as the page does. */
import './page-features.ts';
