/** Answers that the compiler must refuse, since they differ from their schema. `npm run check` compiles it; nothing runs it. */
import { Effect } from "effect"
import * as Answer from "../../src/http/Answer.ts"
import * as JsonText from "../../src/http/json/JsonText.ts"
import * as Output from "../../src/http/Output.ts"
import { documented, open, route } from "../../src/http/Route.ts"

const Item = Output.object({ kind: Output.oneOf(["a", "b"]), note: Output.optional(Output.Text) })
const doc = { summary: "", answer: Output.object({ id: Output.Id, items: Output.list(Item) }) }

const sending = <A extends Answer.Answer>(...answers: ReadonlyArray<A>) =>
  route("GET", "/", open, () => Effect.succeed(answers[0]!))

declare const note: string | undefined

const right = Answer.json({ id: "1", items: [{ kind: "a" }, { kind: "b", note }] })
const renamed = Answer.json({ key: "1", items: [] })

documented(sending(right), doc)
documented(sending(Answer.bytes(JsonText.object({ id: "1" }, { items: JsonText.of([{ kind: "a" }]) }))), doc)

// @ts-expect-error: a renamed field
documented(sending(renamed), doc)
// @ts-expect-error: one of two answers is wrong
documented(sending(note ? right : renamed), doc)
// @ts-expect-error: a missing field
documented(sending(Answer.json({ items: [] })), doc)
// @ts-expect-error: a field that may be missing
documented(sending(Answer.json({ id: note, items: [] })), doc)
// @ts-expect-error: another type
documented(sending(Answer.json({ id: 1n, items: [] })), doc)
// @ts-expect-error: an unknown value
documented(sending(Answer.json({ id: "1", items: [{ kind: "c" }] })), doc)
// @ts-expect-error: a renamed optional field, inside a list
documented(sending(Answer.json({ id: "1", items: [{ kind: "a", ...note !== undefined && { text: note } }] })), doc)
// @ts-expect-error: a renamed rendered field
documented(sending(Answer.bytes(JsonText.object({ id: "1" }, { list: JsonText.of([]) }))), doc)
// @ts-expect-error: `any`
documented(sending(Answer.json({ id: JSON.parse(""), items: [] })), doc)
// @ts-expect-error: a body without a type
documented(sending({ ...right, body: JSON.stringify({}) }), doc)
// @ts-expect-error: JSON in the place of a file
documented(sending(right), { summary: "", answer: Output.file("image/png") })
