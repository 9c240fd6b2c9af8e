/** The figures, which load together. */
export { PropertiesFigure } from './properties.tsx';
export { RolesFigure } from './roles.tsx';
export { StateMachinesFigure } from './state-machines.tsx';
export { TermsFigure } from './terms.tsx';
