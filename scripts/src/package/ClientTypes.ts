/**
 * Generates `Api.ts` of the client library from the OpenAPI document of this checkout. The web app has its types from
 * it too. The file is not committed: the build of the client and the static checks write it first, so it is never out
 * of date.
 */
import { codes } from "@rookery/domain/errors/ErrorCodes"
import * as Document from "@rookery/front/features/openApi/Document"
import { defaultLimits, type FrontSettings } from "@rookery/front/Settings"
import * as FrontRoutes from "@rookery/testkit/FrontRoutes"
import { Struct } from "effect"
import { writeFile } from "node:fs/promises"
import { join } from "node:path"
import openapiTS, { astToString, type OpenAPI3 } from "openapi-typescript"
import ts from "typescript"

/** No route's description depends on these values. */
const settings = { publicUrl: "https://rookery.example", title: "Rookery", version: "", limits: defaultLimits }

/** The generator declares a file as a string. */
const blob = ts.factory.createTypeReferenceNode("Blob")

/** The web app reads JSON from these routes. They go into `pathItems`, since `paths` is what the library can call. */
const logInPaths = ["/log-in/token", "/log-in/renew", "/log-in/sso/link", "/log-in/sso/confirm"]

export const writeClientTypes = async (root: string): Promise<void> => {
  const { api, pages } = FrontRoutes.make(settings as FrontSettings, { files: [] })
  const routes = [...api, ...pages].filter(({ pattern }) => pattern.startsWith("/api/") || logInPaths.includes(pattern))
  const { components, paths, ...rest } = Document.of(settings, routes)
  const [pathItems, apiPaths] = [Struct.pick(paths, logInPaths), Struct.omit(paths, logInPaths)]
  const document = { ...rest, paths: apiPaths, components: { ...components, pathItems } }
  const types = await openapiTS(document as unknown as OpenAPI3, {
    transform: ({ format }) => format === "binary" ? blob : undefined
  })
  const entities = Object.keys(components.schemas).map((name) =>
    `export type ${name === "Error" ? "ErrorBody" : name} = components["schemas"]["${name}"]`
  )
  const lines = [
    "/** Generated from Rookery's OpenAPI document. */",
    astToString(types),
    ...entities,
    `export type ServerErrorCode = ${codes.map((code) => `"${code}"`).join(" | ")}\n`
  ]
  await writeFile(join(root, "packages/client/src/Api.ts"), lines.join("\n"))
}
