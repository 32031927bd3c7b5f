/**
 * Finds the regular expressions in a source file: literals, and `RegExp(…)` with constants from the same file or from
 * `import * as`.
 */
import { type Argument, type Expression, parseSync, type Program, Visitor } from "oxc-parser"
import { fileOf } from "../imports/Layout.ts"

export interface Regex {
  /** Line number; the first is 1. */
  readonly line: number
  /** The pattern; undefined if it is built at run time. */
  readonly source: string | undefined
  readonly flags: string
}

/** Returns the text of a file of the project, by its path from the root. */
export type ReadFile = (path: string) => string | undefined

interface Module {
  readonly program: Program
  readonly constants: ReadonlyMap<string, Expression>
  /** Returns the module behind the name in `import * as name`. */
  readonly imported: (name: string) => Module | undefined
}

/** Placeholder for a value that is known only at run time. It has no special meaning in patterns. */
const SOME_TEXT = "0"

const moduleOf = (path: string, text: string, read: ReadFile): Module => {
  const { errors, program } = parseSync(path, text)
  if (errors[0] !== undefined) throw new Error(`${path}: ${errors[0].message}`)
  const constants = new Map<string, Expression>()
  const paths = new Map<string, string>()
  new Visitor({
    VariableDeclaration: ({ declarations, kind }) => {
      for (const { id, init } of declarations) {
        if (kind === "const" && id.type === "Identifier" && init !== null) constants.set(id.name, init)
      }
    },
    ImportDeclaration: ({ source, specifiers }) => {
      const file = fileOf(path, source.value)
      for (const { local, type } of specifiers) {
        if (type === "ImportNamespaceSpecifier" && file !== undefined) paths.set(local.name, file)
      }
    }
  }).visit(program)
  const imported = (name: string): Module | undefined => {
    const other = paths.get(name)
    const otherText = other === undefined ? undefined : read(other)
    return other === undefined || otherText === undefined ? undefined : moduleOf(other, otherText, read)
  }
  return { program, constants, imported }
}

/** Returns the constant text of an expression. For other expressions it returns `unknown`. */
const textOf = (expression: Argument, module: Module, unknown: string | undefined): string | undefined => {
  const again = (other: Argument) => textOf(other, module, unknown)
  if (expression.type === "Literal") return typeof expression.value === "string" ? expression.value : unknown
  if (expression.type === "Identifier") {
    const value = module.constants.get(expression.name)
    return value === undefined ? unknown : again(value)
  }
  if (expression.type === "TemplateLiteral") {
    const parts = expression.quasis.map(({ value }, i) =>
      [value.cooked ?? "", i === 0 ? "" : again(expression.expressions[i - 1]!)] as const
    )
    return parts.some(([, inner]) => inner === undefined)
      ? undefined
      : parts.map(([text, inner]) => inner + text).join("")
  }
  if (expression.type === "MemberExpression" && expression.object.type === "Identifier") {
    // `other.source`, where `other` is a literal.
    const object = module.constants.get(expression.object.name)
    if (object?.type === "Literal" && "regex" in object) return object.regex.pattern
    const other = module.imported(expression.object.name)
    if (other !== undefined && !expression.computed && expression.property.type === "Identifier") {
      return textOf(expression.property, other, unknown)
    }
  }
  return unknown
}

/**
 * Returns all regular expressions, in order. In tests, patterns may contain values from run time. Throws on a syntax
 * error.
 */
export const findRegexes = (
  path: string,
  text: string,
  isTest: boolean,
  read: ReadFile = () => undefined
): ReadonlyArray<Regex> => {
  const module = moduleOf(path, text, read)
  const found: Array<Regex> = []
  const lineOf = (offset: number) => text.slice(0, offset).split("\n").length
  const noteMade = (
    { arguments: args, callee, start }: { arguments: ReadonlyArray<Argument>; callee: Expression; start: number }
  ) => {
    if (callee.type !== "Identifier" || callee.name !== "RegExp" || args[0] === undefined) return
    const flags = args[1] === undefined ? "" : textOf(args[1], module, undefined)
    const source = textOf(args[0], module, isTest ? SOME_TEXT : undefined)
    found.push({ line: lineOf(start), source: flags === undefined ? undefined : source, flags: flags ?? "" })
  }
  new Visitor({
    Literal: (literal) => {
      if ("regex" in literal) {
        found.push({ line: lineOf(literal.start), source: literal.regex.pattern, flags: literal.regex.flags })
      }
    },
    NewExpression: noteMade,
    CallExpression: noteMade
  }).visit(module.program)
  return found
}
