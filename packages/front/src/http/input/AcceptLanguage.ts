import { firstKnown } from "@rookery/domain/words/Languages"
import { type Words, wordsIn } from "@rookery/domain/words/Words"
import Negotiator from "negotiator"
import type { Request } from "../Route.ts"

/** Returns the texts in the language that a request asks for. */
export const wordsFor = (request: Pick<Request, "headers">): Words =>
  wordsIn(firstKnown(new Negotiator(request).languages()).code)
