/** The bundled fonts as a style element. An SVG that is drawn as an image cannot load the page's fonts. */
import inter from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?inline';
import mono from '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2?inline';

function face(family: string, url: string): string {
  return `@font-face{font-family:"${family}";font-weight:100 900;src:url(${url})}`;
}

export const FONT_STYLE = `<style>${face('Inter', inter)}${face('JetBrains Mono', mono)}text{font-variant-ligatures:none}</style>`;
