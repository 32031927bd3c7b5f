/**
 * Compares the type of a value with the JSON that the OpenAPI document describes. Assignability would not do: it admits
 * `any` and unknown keys, and so a renamed optional field. Only the compiler runs this.
 */

/** A missing key counts as `undefined`, as in `JSON.stringify`. */
type At<A, Key> = Key extends keyof A ? A[Key] : undefined

type InFields<A, Described, Key = keyof A | keyof Described> = Key extends string
  ? `.${Key}${Mismatches<At<A, Key>, At<Described, Key>>}`
  : never

type InObject<A, Described> = A extends ReadonlyArray<infer Item>
  ? Described extends ReadonlyArray<infer Wanted> ? `[]${Mismatches<Item, Wanted>}` : " is a list"
  : Described extends ReadonlyArray<unknown> ? " is no list"
  : string extends keyof Described ? `.*${Mismatches<Exclude<A[keyof A], undefined>, Described[keyof Described]>}`
  : InFields<A, Described>

/** For each alternative that is described, a tuple with the mismatches. */
type ByChoice<A, Described> = Described extends object ? [InObject<A, Described>] : never

/** An object must match one of the alternatives. */
type InChoices<A, Described, Found extends [string] = ByChoice<A, Described>> = [Found] extends [never] ?
  Unlike<A, Described>
  : [Extract<Found, [never]>] extends [never] ? Found[0]
  : never

type Unlike<A, Described> = [A] extends [undefined] ? " is missing"
  : [Described] extends [undefined] ? " is not in the schema"
  : " has another type"

/** The paths at which `A` differs, such as `.account.acct is missing`. It is `never` if there are none. */
export type Mismatches<A, Described> = unknown extends Described ? never
  : unknown extends A ? " has no type"
  : A extends Date ? Mismatches<string, Described>
  : A extends object ? InChoices<A, Described>
  : A extends Described ? never
  : Unlike<A, Described>

/** Intersect a parameter with this. It then takes no argument if there are mismatches, and the error lists them. */
export type Without<Found> = [Found] extends [never] ? unknown : { readonly mismatches: Found }

/** Like `Without`, for a function that takes both a presenter of `A` and its schema. */
export type Exactly<A, Described> = Without<Mismatches<A, Described>>

/** Compiles only if there are no mismatches. It is for JSON whose type reaches no route. */
export type None<Found extends never> = Found

/** The keys in a literal piece of JSON, such as `url` in `","url":"`. */
export type KeysIn<Json> = Json extends `${infer Before}":${infer Rest}` ? AfterQuote<Before> | KeysIn<Rest> : never

type AfterQuote<Text> = Text extends `${string}"${infer Rest}` ? AfterQuote<Rest> : Text
