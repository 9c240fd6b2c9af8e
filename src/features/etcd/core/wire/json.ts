/** Messages as JSON: fields in the order of their numbers, without what is zero; bytes in base64, numbers with all their digits. */
import { type Bytes, bytesOfText, textOfBytes } from '../bytes.ts';
import type { AnyMessage, AnySchema, Field, Schema } from './schema.ts';

interface JsonOptions {
  /** `go`: as Go prints a structure. `gateway`: as protocol buffers have it: numbers of 64 bits in quotes, choices by name. */
  readonly form?: 'go' | 'gateway';
  /** Ids of members and clusters as text of hexadecimal digits. */
  readonly hexIds?: boolean;
}

export function toJson(schema: AnySchema, message: object, options: JsonOptions = {}): string {
  return objectOf(schema, message as AnyMessage, options);
}

function objectOf({ fields, union }: AnySchema, message: AnyMessage, options: JsonOptions): string {
  const members = fields.flatMap(([name, field]) => {
    const value = message[name];
    if (isNothing(value) || (field.kind.type === 'choice' && value === field.kind.names[0])) return [];
    const text = Array.isArray(value)
      ? `[${value.map((each) => valueText(field, each, options)).join(',')}]`
      : valueText(field, value, options);
    return `"${jsonName(name, field)}":${text}`;
  });
  const text = `{${members.join(',')}}`;
  return union === undefined || options.form === 'gateway' ? text : `{"${union}":${text}}`;
}

function jsonName(name: string, { json }: Field<unknown>): string {
  return json ?? name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

function isNothing(value: unknown): boolean {
  return (
    value === undefined || value === 0 || value === 0n || value === '' || value === false || (Array.isArray(value) && value.length === 0)
  );
}

function valueText({ kind }: Field<unknown>, value: unknown, options: JsonOptions): string {
  const isGateway = options.form === 'gateway';
  switch (kind.type) {
    case 'choice':
      return isGateway ? `"${value}"` : String(kind.names.indexOf(value as string));
    case 'message':
      return objectOf(kind.schema(), value as AnyMessage, options);
    case 'bytes':
      return `"${btoa(value as Bytes)}"`;
    case 'text':
      return jsonText(textOfBytes(value as Bytes));
    case 'uint64':
      return options.hexIds ? `"${(value as bigint).toString(16)}"` : isGateway ? `"${value}"` : String(value);
    case 'int':
    case 'int64':
      return isGateway ? `"${value}"` : String(value);
    default:
      return String(value);
  }
}

/** Go also writes what HTML could take for markup with its number. */
export function jsonText(text: string): string {
  return JSON.stringify(text).replace(/[<>&]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** What is wrong with a value that comes from outside. */
export class JsonProblem extends Error {
  /** The field with the wrong value, by its name in JSON; undefined: the form is wrong. */
  readonly field: string | undefined;

  constructor(text: string, field?: string) {
    super(text);
    this.field = field;
  }
}

/** A message from what JSON gave; names with underscores or without. Names that it does not know are passed over, as etcd's gateway does. */
export function fromJson<T>(schema: Schema<T>, value: unknown): T {
  return messageOf(schema, value) as T;
}

function messageOf({ fields, blank }: AnySchema, value: unknown): AnyMessage {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    throw new JsonProblem(`unexpected token ${Array.isArray(value) ? '[' : JSON.stringify(value)}`);
  }
  const given = value as Readonly<Record<string, unknown>>;
  const message: Record<string, unknown> = { ...blank };
  for (const [key, field] of fields) {
    const name = jsonName(key, field);
    const each = given[name] ?? given[withoutUnderscores(name)];
    if (each === undefined || each === null) continue;
    if (!field.repeated) message[key] = readValue(field, each, name);
    else if (Array.isArray(each)) message[key] = each.map((item) => readValue(field, item, name));
    else throw new JsonProblem(`unexpected token ${JSON.stringify(each)}`);
  }
  return message;
}

function withoutUnderscores(name: string): string {
  return name.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());
}

/** How protocol buffers call what this is. */
const KINDS: Readonly<Record<string, string>> = { int: 'int64', small: 'uint32', text: 'string', choice: 'enum' };

function readValue({ kind }: Field<unknown>, value: unknown, name: string): unknown {
  const refuse = () => {
    const field = withoutUnderscores(name);
    // Of a list or an object it has read no more than the beginning.
    const shown = typeof value === 'object' ? JSON.stringify(value).slice(0, 1) : JSON.stringify(value);
    return new JsonProblem(`invalid value for ${KINDS[kind.type] ?? kind.type} field ${field}: ${shown}`, name);
  };
  switch (kind.type) {
    case 'message':
      return messageOf(kind.schema(), value);
    case 'bool':
      if (typeof value !== 'boolean') throw refuse();
      return value;
    case 'choice':
      if (typeof value !== 'string' && typeof value !== 'number') throw refuse();
      return kind.names[kind.names.indexOf(String(value))] ?? kind.names[Number(value)] ?? kind.names[0];
    case 'bytes':
      if (typeof value !== 'string' || !isBase64(value)) throw refuse();
      return atob(value.replaceAll('-', '+').replaceAll('_', '/'));
    case 'text':
      if (typeof value !== 'string') throw refuse();
      return bytesOfText(value);
    default:
      if (!(kind.type === 'uint64' || kind.type === 'small' ? /^\d{1,20}$/ : /^-?\d{1,20}$/).test(String(value))) throw refuse();
      return kind.type === 'int' || kind.type === 'small' ? Number(value) : BigInt(value as string | number);
  }
}

function isBase64(text: string): boolean {
  return /^[\w+/-]*={0,2}$/.test(text) && text.replace(/=+$/, '').length % 4 !== 1;
}
