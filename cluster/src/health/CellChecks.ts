/**
 * Finds cells and datacenters that are unavailable. It also copies the problems of the others, since only the owner's
 * own cell has the owner's address.
 */
import * as Problems from "@rookery/domain/health/Problems"
import type { OtherDatacenters } from "@rookery/front/OtherDatacenters"
import { ProblemStore } from "@rookery/store/health/ProblemStore"
import { Effect, Schema, type Scope } from "effect"
import type { Check } from "./Check.ts"

export interface Cells {
  readonly unavailable: () => ReadonlyArray<string>
  readonly theirProblems: Effect.Effect<ReadonlyArray<Problems.Problem>>
}

const names = { unavailable: "cells", theirs: "other-cells" }

const question = {
  name: "problems",
  request: Schema.Struct({}),
  answer: Schema.Array(Schema.Struct({
    kind: Schema.String,
    subject: Schema.String,
    facts: Schema.Record(Schema.String, Schema.Union([Schema.String, Schema.Finite]))
  }))
}

/** Answers the other cells until the scope closes. */
export const connect = (
  datacenter: string,
  { availability, scatterGather }: OtherDatacenters
): Effect.Effect<Cells | undefined, never, ProblemStore | Scope.Scope> =>
  Effect.gen(function*() {
    if (availability === undefined || scatterGather === undefined) return undefined
    const own = Effect.map(
      (yield* ProblemStore).open,
      (open) =>
        open.filter(({ check }) => !Object.values(names).includes(check)).map(({ check, facts, kind, subject }) => (
          { kind, subject: `${datacenter} ${check} ${subject}`, facts: { ...facts, datacenter } }
        ))
    )
    const ask = yield* scatterGather.share(question, () => own)
    return {
      unavailable: () => availability.namesOfDown(),
      theirProblems: Effect.map(ask.all({}), ({ answers }) => answers.flatMap(({ answer }) => answer))
    }
  })

export const make = (cells: Cells | undefined): ReadonlyArray<Check> => [{
  name: names.unavailable,
  title: "Other cells",
  fine: "none has been unavailable for minutes",
  needs: "server",
  isAboutOtherCells: true,
  // A restart or an upgrade takes less.
  afterMillis: 120_000,
  run: Effect.sync(() => (cells?.unavailable() ?? []).map((name) => Problems.make("cell-unavailable", { name }, name)))
}, {
  name: names.theirs,
  title: "Checks of other cells",
  fine: "they report no problem",
  needs: "server",
  isAboutOtherCells: true,
  run: cells?.theirProblems ?? Effect.succeed([])
}]
