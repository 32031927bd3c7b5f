/**
 * Compares the type that a value had in a release with the one that it has today.
 *
 * Asking the checker whether the whole is assignable is not enough. It accepts a function that has dropped its
 * arguments, takes two copies of a class with a private member for unrelated, and names only the first cause. So this
 * follows arguments, results and members, and asks the checker about the types at which it arrives.
 */
import {
  type Checker,
  type Signature,
  type Symbol,
  type Type,
  TypeFlags,
  type TypeReference
} from "typescript/unstable/sync"
import * as Types from "./Types.ts"

/** `in`: the program gives the value to Rookery, as an argument. `out`: it gets the value, as a result. */
type Flow = "in" | "out"
const opposite = (flow: Flow): Flow => flow === "in" ? "out" : "in"

export interface Difference {
  readonly kind: "changed" | "dropped" | "new case" | "removed" | "required"
  /** The member, argument or case. */
  readonly what: string
  /** The way to it from the exported value, such as `(deps).remotePosts`. */
  readonly path: string
}

/** What two types differ in by themselves, and the pairs of their parts. Types refer to each other in circles. */
interface Pair {
  readonly differences: Array<Pick<Difference, "kind" | "what">>
  readonly parts: Array<readonly [step: string, pair: Pair]>
}

/** Returns a function that lists all differences between a released type and today's. */
export const make = (
  checker: Checker,
  isMade: (name: string) => boolean
): (released: Type, today: Type) => Array<Difference> => {
  const types = Types.make(checker, isMade)
  const pairs = new Map<string, Pair>()

  const compare = (released: Type, today: Type, flow: Flow): Pair => {
    const key = `${released.id} ${today.id} ${flow}`
    if (pairs.has(key)) return pairs.get(key)!
    const pair: Pair = { differences: [], parts: [] }
    pairs.set(key, pair)
    if (released === today || (released.isTypeParameter() && today.isTypeParameter())) return pair
    if (flow === "in" && Types.isStructure(released) && types.isPassedOn(today)) return pair
    const [given, wanted] = flow === "in" ? [released, today] : [today, released]
    // Nobody reads a result that is `void`.
    if (wanted.flags & TypeFlags.Void) return pair
    const isWhole = [released, today].some((type) => !Types.isStructure(type) || types.isBranded(type))
    if (released.isUnionType() || today.isUnionType()) compareCases(pair, given, wanted, flow)
    else if (!isWhole && types.containerOf(released) === undefined && types.containerOf(today) === undefined) {
      compareStructures(pair, released, today, flow)
    } else if (
      !isWhole &&
      ((types.isList(released) && types.isList(today) && !checker.isTupleType(wanted)) ||
        (given.getSymbol()?.name === "Map" && wanted.getSymbol()?.name === "ReadonlyMap") ||
        types.containerOf(released) === types.containerOf(today))
    ) {
      compareContents(pair, released as TypeReference, today as TypeReference, flow)
    } else if (!checker.isTypeAssignableTo(given, wanted) && types.textOf(given) !== types.textOf(wanted)) {
      pair.differences.push({ kind: "changed", what: `${types.textOf(released)} to ${types.textOf(today)}` })
    }
    return pair
  }

  const compareCases = (pair: Pair, given: Type, wanted: Type, flow: Flow): void => {
    for (const [position, one] of Types.casesOf(given).entries()) {
      const other = types.counterpartOf(one, position, Types.casesOf(wanted))
      if (other !== undefined) {
        pair.parts.push(["", flow === "in" ? compare(one, other, flow) : compare(other, one, flow)])
      } else if (
        !checker.isTypeAssignableTo(one, wanted) && !Types.casesOf(wanted).map(types.textOf).includes(types.textOf(one))
      ) {
        pair.differences.push({
          kind: flow === "in" ? "dropped" : "new case",
          what: types.discriminantOf(one) ?? types.textOf(one)
        })
      }
    }
  }

  const compareContents = (pair: Pair, released: TypeReference, today: TypeReference, flow: Flow): void => {
    const [before, now] = [released, today].map((type) => checker.getTypeArguments(type))
    const isLayer = today.getSymbol()?.name === "Layer"
    // The elements of a tuple are all compared with the one of an array.
    const count = types.isList(today)
      ? Math.max(before.length, now.length)
      : today.getTarget().getTypeParameters().length
    for (let at = 0; at < count && before.length > 0 && now.length > 0; at++) {
      // The first argument of a Layer is what it provides, of which there may be more today.
      const contents = compare(before[at] ?? before[0], now[at] ?? now[0], isLayer && at === 0 ? opposite(flow) : flow)
      pair.parts.push([types.isList(today) ? "[]" : `<${at}>`, contents])
    }
  }

  const compareStructures = (pair: Pair, released: Type, today: Type, flow: Flow): void => {
    const [before, now] = [types.membersOf(released), types.membersOf(today)]
    for (const name of types.isServiceKey(today) ? ["key"] : new Set([...before.keys(), ...now.keys()])) {
      const [then, member] = [before.get(name), now.get(name)]
      const kind = flow === "in" ? problemOfInput(then, member) : problemOfOutput(then, member)
      if (kind !== undefined) pair.differences.push({ kind, what: name })
      else if (then && member) pair.parts.push([`.${name}`, compare(types.typeOf(then), types.typeOf(member), flow)])
    }
    const [index, indexToday] = [released, today].map((type) => checker.getIndexInfosOfType(type)[0])
    if (index && indexToday) pair.parts.push(["[]", compare(index.valueType, indexToday.valueType, flow)])
    for (const [at, call] of types.callsOf(released).entries()) {
      // An adapter may have an overload for each release.
      const overloads = types.callsOf(today).filter(({ parameters }) => parameters.length === call.parameters.length)
      const callToday = overloads.length === 1 ? overloads[0] : types.callsOf(today)[at] ?? types.callsOf(today).at(-1)
      if (callToday !== undefined) compareCalls(pair, call, callToday, flow)
      else if (flow === "out") pair.differences.push({ kind: "removed", what: "the call" })
    }
  }

  const problemOfInput = (then?: Symbol, member?: Symbol): Difference["kind"] | undefined => {
    // A part that is no longer needed does no harm. An option that is no longer read does.
    if (member === undefined) return Types.isOptional(then!) ? "dropped" : undefined
    return Types.isOptional(member) || (then !== undefined && !Types.isOptional(then)) ? undefined : "required"
  }

  const problemOfOutput = (then?: Symbol, member?: Symbol): Difference["kind"] | undefined =>
    then !== undefined && (member === undefined || (Types.isOptional(member) && !Types.isOptional(then)))
      ? "removed"
      : undefined

  const compareCalls = (pair: Pair, released: Signature, today: Signature, flow: Flow): void => {
    const [before, now] = [types.argumentsOf(released), types.argumentsOf(today)]
    for (let at = 0; at < Math.max(before.length, now.length); at++) {
      const [then, argument] = [before[at], now[at]]
      // With `in`, Rookery calls the program's function, which may ignore arguments.
      const [passed, taken] = flow === "out" ? [then, argument] : [argument, then]
      if (taken?.isNeeded && !passed?.isNeeded) {
        pair.differences.push({ kind: flow === "out" ? "required" : "removed", what: taken.name })
      } else if (then && argument) {
        pair.parts.push([`(${then.name})`, compare(then.type, argument.type, opposite(flow))])
      } else if (then && flow === "out") pair.differences.push({ kind: "dropped", what: then.name })
    }
    const [result, resultToday] = [released, today].map((call) => checker.getReturnTypeOfSignature(call)!)
    pair.parts.push(["()", compare(result, resultToday, flow)])
  }

  return (released, today) => differencesBelow(compare(released, today, "out"))
}

/** Goes breadth first, so that each difference has its shortest path. */
const differencesBelow = (top: Pair): Array<Difference> => {
  const paths = new Map([[top, ""]])
  for (const [{ parts }, path] of paths) {
    for (const [step, part] of parts) if (!paths.has(part)) paths.set(part, path + step)
  }
  return [...paths].flatMap(([{ differences }, path]) => differences.map((one) => ({ ...one, path })))
}
