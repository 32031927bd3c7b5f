/** What the comparison asks the checker about one type. Each answer is a message between processes, so it is kept. */
import { relative } from "node:path"
import { ModifierFlags, SyntaxKind } from "typescript/unstable/ast"
import {
  type Checker,
  ElementFlags,
  type Signature,
  SignatureKind,
  type Symbol,
  SymbolFlags,
  type Type,
  TypeFlags
} from "typescript/unstable/sync"
import { root } from "./Compiler.ts"

/** The members of Effect's base classes that say what a service or a schema is. The others follow from them. */
const DEFINING = new Set(["Service", "Type", "_tag", "key", "make"])
const DISCRIMINANTS = ["_tag", "key", "kind", "type"]

const isOfLibrary = (symbol: Symbol | undefined): boolean =>
  symbol?.declarations[0]?.path.includes("/node_modules/") ?? false
export const isOptional = (symbol: Symbol): boolean => (symbol.flags & SymbolFlags.Optional) !== 0
export const isStructure = (type: Type): boolean => (type.flags & (TypeFlags.Object | TypeFlags.Intersection)) !== 0
export const casesOf = (type: Type): ReadonlyArray<Type> => type.isUnionType() ? type.getTypes() : [type]

/** Such as `front/read/Reader Reader`. A `Pick` or an `Omit` has the name of the type that it is a part of. */
const nameOf = (type: Type): string => {
  const alias = type.getAliasSymbol()
  if (isOfLibrary(alias) && type.getAliasTypeArguments().length > 0) return nameOf(type.getAliasTypeArguments()[0])
  const symbol = alias ?? type.getSymbol()
  // The path of a node is in lower case where the file system ignores case.
  const file = symbol?.declarations[0]?.resolve().getSourceFile().fileName ?? ""
  return `${relative(root, file).replace("packages/", "").replace("/src/", "/").replace(".ts", "")} ${symbol?.name}`
}

const isPrivate = ({ name, valueDeclaration }: Symbol): boolean =>
  name.includes("#") || (valueDeclaration !== undefined && !valueDeclaration.path.includes("/node_modules/") &&
    [SyntaxKind.PropertyDeclaration, SyntaxKind.MethodDeclaration].includes(valueDeclaration.kind) &&
    (valueDeclaration.resolve().modifierFlags & ModifierFlags.NonPublicAccessibilityModifier) !== 0)

/** True for a member whose type comes from its implementation, and not from an interface. */
const isInferred = ({ declarations: [first] }: Symbol): boolean =>
  first !== undefined && ![SyntaxKind.PropertySignature, SyntaxKind.MethodSignature].includes(first.kind)

const memoized = <Key extends object, Value>(load: (key: Key) => Value) => {
  const known = new Map<Key, Value>()
  return (key: Key): Value => known.has(key) ? known.get(key)! : known.set(key, load(key)).get(key)!
}

const isNothing = (type: Type): boolean => (type.flags & (TypeFlags.Undefined | TypeFlags.Void)) !== 0

export const make = (checker: Checker, isMade: (name: string) => boolean) => {
  const typeOf = memoized((symbol: Symbol) => checker.getTypeOfSymbol(symbol)!)
  const textOf = memoized((type: Type) => checker.typeToString(type))
  const callsOf = memoized((type: Type) =>
    [SignatureKind.Call, SignatureKind.Construct].flatMap((kind) => checker.getSignaturesOfType(type, kind))
  )
  const membersOf = memoized((type: Type) =>
    new Map(
      checker.getPropertiesOfType(type).filter((one) =>
        !isPrivate(one) && (!isOfLibrary(one) || DEFINING.has(one.name))
      )
        // The name of a member whose key is a symbol ends with the symbol's number.
        .map((one) => [one.name.replace(/@\d+$/, ""), one])
    )
  )
  /** The generic class or interface of a library that the type is an instance of, such as `Effect` or `Array`. */
  const containerOf = (type: Type): Type | undefined =>
    type.isTypeReference() && (type.getSymbol() === undefined || isOfLibrary(type.getSymbol()))
      ? type.getTarget()
      : undefined
  const isList = (type: Type): boolean => checker.isArrayType(type) || checker.isTupleType(type)
  const isBranded = (type: Type): boolean => type.isIntersectionType() && !type.getTypes().every(isStructure)

  /**
   * A program cannot write a store or a cache by hand. It gets one from today's code and passes it on, so that one has all
   * that is needed today. Such a type is compared where it is a result, and not where it is an argument. These are the
   * types with methods that are inferred from their only implementation, and those whose name `isMade` accepts.
   */
  const isPassedOn = memoized((type: Type): boolean => {
    if (!isStructure(type) || containerOf(type) !== undefined) return false
    if (type.isIntersectionType() && type.getTypes().every(isPassedOn)) return true
    const members = [...membersOf(type).values()]
    return isMade(nameOf(type)) || (members.every(isInferred) && members.some((one) => callsOf(typeOf(one)).length > 0))
  })

  const discriminantOf = memoized((type: Type): string | undefined => {
    const members = isStructure(type) ? DISCRIMINANTS.flatMap((name) => membersOf(type).get(name) ?? []) : []
    return members.map(typeOf).filter((one) => one.isLiteralType()).map(textOf)[0]
  })
  /** True for the type that stands for a service among the requirements of an Effect. */
  const isServiceKey = (type: Type): boolean =>
    membersOf(type).has("Service") && membersOf(type).has("key") && callsOf(type).length === 0

  /** Returns the case among `others` that is the other version of `one`. */
  const counterpartOf = (one: Type, position: number, others: ReadonlyArray<Type>): Type | undefined => {
    if (others.includes(one)) return one
    const kindOf = (type: Type) =>
      discriminantOf(type) ?? (isList(type) ? "list" : containerOf(type) ?? callsOf(type).length > 0)
    const shared = (other: Type) => [...membersOf(one).keys()].filter((name) => membersOf(other).has(name)).length
    const distance = (other: Type) => Math.abs(others.indexOf(other) - position)
    const isAlike = (other: Type) =>
      one.isTypeParameter()
        ? other.isTypeParameter()
        : [one, other].every((type) => isStructure(type) && !isBranded(type)) && kindOf(one) === kindOf(other)
    const unlike = (other: Type) => textOf(other) === textOf(one) ? 0 : 1
    return others.filter(isAlike)
      .sort((a, b) => shared(b) - shared(a) || unlike(a) - unlike(b) || distance(a) - distance(b))[0]
  }

  /** The arguments of a call, with those that a rest argument spreads from a tuple. */
  const argumentsOf = (call: Signature) =>
    call.getParameters().flatMap((one, at, all) => {
      const type = typeOf(one)
      if (!call.hasRestParameter || at < all.length - 1) {
        const { initializer, questionToken } = one.valueDeclaration?.resolve() ?? {}
        const name = one.name.startsWith("__") ? `argument ${at + 1}` : one.name
        return [{ name, type, isNeeded: !initializer && !questionToken && !casesOf(type).some(isNothing) }]
      }
      const spread = checker.isTupleType(type) ? checker.getTypeArguments(type) : []
      return spread.map((element, more) => ({
        name: `argument ${at + more + 1}`,
        type: element,
        isNeeded: type.getTarget().elementFlags[more] === ElementFlags.Required && !casesOf(element).some(isNothing)
      }))
    })

  return {
    argumentsOf,
    callsOf,
    containerOf,
    counterpartOf,
    discriminantOf,
    isBranded,
    isList,
    isPassedOn,
    isServiceKey,
    membersOf,
    textOf,
    typeOf
  }
}
