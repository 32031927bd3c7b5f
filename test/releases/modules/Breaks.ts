/** Finds what a release exported and today's code lacks, or has in a form that the release's programs cannot use. */
import { SymbolFlags } from "typescript/unstable/sync"
import * as Comparison from "./Comparison.ts"
import { fileToday, type Program } from "./Compiler.ts"

type Modules = ReadonlyMap<string, string>

/** The files of these modules, then and today. */
export const filesOf = (modules: Modules): Array<string> =>
  [...modules].flatMap(([specifier, file]) => [file, fileToday(specifier) ?? []].flat())

/**
 * Returns a function that gives a line for each break: `front/routes/directory routes(deps): required remotePosts`.
 * In a path, `(deps)` is an argument, `()` a result, `[]` an element, and `<1>` the second argument of a generic type.
 */
export const finder = ({ checker, exportsOf }: Program, isMade: (name: string) => boolean) => {
  const compare = Comparison.make(checker, isMade)
  return (modules: Modules): Array<string> =>
    [...modules].flatMap(([specifier, file]) => {
      const [module, current] = [specifier.replace("@rookery/", ""), fileToday(specifier)]
      if (current === undefined) return [`${module}: removed`]
      const today = exportsOf(current)
      return [...exportsOf(file)].flatMap(([name, released]) => {
        const [symbol, isValue] = [today.get(name), released.flags & SymbolFlags.Value]
        if (symbol === undefined || (isValue && !(symbol.flags & SymbolFlags.Value))) {
          return [`${module} ${name}: removed`]
        }
        // A type is compared where a value has it.
        if (!isValue) return []
        const [then, now] = checker.getTypeOfSymbol([released, symbol])
        if (then!.isErrorType()) throw new Error(`the compiler cannot read ${name} in ${file}`)
        return compare(then!, now!).map(({ kind, path, what }) => `${module} ${name}${path}: ${kind} ${what}`)
      })
    })
}
