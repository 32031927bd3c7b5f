/** `write/reasons` for programs that were written against a release. */
import * as Reasons from "../src/posts/Reasons.ts"
import { findRoute } from "../src/Routes.ts"

type Question = Omit<Parameters<typeof Reasons.findReason>[0], "match"> & { readonly path: string }

/** @public */
export const findReason = (question: Question): Promise<string> =>
  Reasons.findReason({ ...question, match: findRoute(question.path) })
