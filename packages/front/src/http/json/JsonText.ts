/** Rendered JSON that keeps the type of its value, so that the compiler can compare an answer with its schema. */

declare const value: unique symbol

/** Marks a string or bytes as the JSON of an `A`. It exists only for the compiler. */
export interface Holding<A> {
  readonly [value]: A
}

export type Text<A> = string & Holding<A>

export type Bytes<A> = Buffer & Holding<A>

type Piece<A> = Bytes<A> | Text<A>

export type ValueOf<P> = P extends Holding<infer A> ? A : never

/** Declares what hand-joined JSON holds. The compiler cannot check this, so tests must compare it with the schema. */
export function unchecked<A>(json: string): Text<A>
export function unchecked<A>(json: Buffer): Bytes<A>
export function unchecked(json: Buffer | string): Buffer | string {
  return json
}

export const of = <const A>(value: A): Text<A> => unchecked(JSON.stringify(value))

export const parse = <A>(json: Piece<A>): A => JSON.parse(json.toString())

export const bytesOf = <A>(json: Text<A>): Bytes<A> => unchecked(Buffer.from(json))

export const textOf = <A>(json: Bytes<A>): Text<A> => unchecked(json.toString())

export const list = <A>(items: ReadonlyArray<Piece<A>>): Text<ReadonlyArray<A>> => unchecked(`[${items.join()}]`)

/** An object with the keys of `plain`, and then those of `rendered`, which must need no escaping. */
export const object = <const A extends object, R extends Readonly<Record<string, Piece<unknown>>>>(
  plain: A,
  rendered: R
): Text<A & { readonly [Key in keyof R]: ValueOf<R[Key]> }> => {
  let json = JSON.stringify(plain).slice(0, -1)
  for (const key in rendered) json += `${json.length === 1 ? "" : ","}"${key}":${rendered[key]!.toString()}`
  return unchecked(`${json}}`)
}

export const nothing: Text<null> = of(null)
