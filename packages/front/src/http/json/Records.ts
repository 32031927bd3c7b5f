/** Like `Object.fromEntries`, but the type keeps the keys, so that the compiler can compare them with a schema. */
export const recordOf = <Key extends string, A>(keys: ReadonlyArray<Key>, valueOf: (key: Key) => A) =>
  Object.fromEntries(keys.map((key) => [key, valueOf(key)])) as Readonly<Record<Key, A>>
