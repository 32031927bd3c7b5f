/** Steps that the lists of invitations, applications and blocks share. */
import * as SignUp from "@rookery/domain/signUp/SignUp"
import type { CursorQuery } from "@rookery/store/relations/FollowStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { type ApiError, invalid } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import type { Request } from "../../http/Route.ts"
import { linkOf } from "../RouteSteps.ts"

export const decodePaging = Input.decoder(Schema.Struct(Input.Paging))

const [pageDefault, pageMax] = [100, 200]

export const pageAnswer = <Row extends { readonly id: bigint }, Entity>(
  deps: Pick<Deps, "settings">,
  request: Request,
  read: (query: CursorQuery) => Effect.Effect<ReadonlyArray<Row>, StoreError>,
  entityOf: (row: Row) => Entity
) =>
  Effect.gen(function*() {
    const rows = yield* read(Input.cursorQuery(yield* decodePaging(request.fields), pageDefault, pageMax))
    return { ...Answer.json(rows.map(entityOf)), link: linkOf(deps, request, rows) }
  })

/** A whole number. Null and the empty text stand for "no limit". */
export const Limit = Input.maybe(Schema.Union([Schema.Literal(""), Input.WholeNumber]))

export const limitOf = (
  name: string,
  value: string | number | null | undefined,
  max: number
): Effect.Effect<number | null, ApiError> => {
  if (value === undefined || value === null || value === "") return Effect.succeed(null)
  return Number(value) >= 1 && Number(value) <= max
    ? Effect.succeed(Number(value))
    : Effect.fail(invalid(`Validation failed: ${name} must be between 1 and ${max}`))
}

export const Note = Input.maybe(Input.shortText(SignUp.noteMax))
