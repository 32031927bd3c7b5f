/** Schemas for values to which later versions may add cases. Structs need none: they ignore unknown fields. */
import { Schema, SchemaTransformation } from "effect"

/** One of `known`. Any other text is read as `fallback`, which must be the case that grants the least. */
export const literals = <const L extends ReadonlyArray<string>>(known: L, fallback: L[number]) =>
  Schema.String.pipe(Schema.decodeTo(
    Schema.Literals(known),
    SchemaTransformation.transform<L[number], string>({
      decode: (text) => known.includes(text) ? text : fallback,
      encode: (text) => text
    })
  ))

/** A list of `item`. Items of any other form are left out. */
export const knownItems = <T, E>(item: Schema.Codec<T, E>) => {
  const isKnown = Schema.is(Schema.toEncoded(item))
  return Schema.Array(Schema.Unknown).pipe(Schema.decodeTo(
    Schema.Array(item),
    SchemaTransformation.transform<ReadonlyArray<E>, ReadonlyArray<unknown>>({
      decode: (items) => items.filter(isKnown),
      encode: (items) => items
    })
  ))
}
