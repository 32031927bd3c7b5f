/** The site's server. It signs tokens for its users, notifies them, and hears of likes through a webhook. */
import { importPKCS8, SignJWT } from "jose"
import { readFile } from "node:fs/promises"
import { createServer } from "node:http"
import { text } from "node:stream/consumers"
import createClient from "openapi-fetch"
import { Webhook } from "standardwebhooks"
/** @import { paths } from "./rookery.js" */

const { ROOKERY_URL = "http://127.0.0.1:8080", SITE_PORT = "3000" } = process.env
const key = JSON.parse(await readFile("key.json", "utf8"))
const privateKey = await importPKCS8(key.secret, "ES256")
const webhook = new Webhook((await readFile("webhook.secret", "utf8")).trim())
const serverKey = JSON.parse(await readFile("server-key.json", "utf8"))

/** @type {import("openapi-fetch").Client<paths>} */
const rookery = createClient({ baseUrl: ROOKERY_URL, headers: { authorization: `Bearer ${serverKey.secret}` } })

const users = new Map([["17", "Ann"], ["18", "Bob"], ["19", "Cat"]])

const files = new Map([
  ["/", { path: "index.html", type: "text/html" }],
  ["/feed.mjs", { path: "feed.mjs", type: "text/javascript" }],
  ["/openapi-fetch.mjs", { path: "node_modules/openapi-fetch/dist/index.mjs", type: "text/javascript" }]
])

/** The names count only at the first use of a token, which creates the account. @param {string} id @param {string} name */
const tokenFor = (id, name) =>
  new SignJWT({ preferred_username: name.toLowerCase(), name })
    .setProtectedHeader({ alg: "ES256", kid: key.id })
    .setSubject(id)
    .setAudience(ROOKERY_URL)
    .setIssuedAt()
    .setExpirationTime("15m")
    .sign(privateKey)

/** Throws unless Rookery has signed the request. @param {import("node:http").IncomingMessage} request */
const receive = async (request) => {
  const event = webhook.verify(await text(request), /** @type {Record<string, string>} */ (request.headers))
  const { data, type } = /** @type {{ type: string, data: any }} */ (event)
  // A real site would send a mail. An event may come twice, with the same header `webhook-id`.
  if (type === "favourite.created") console.log(`${data.account.username} likes ${data.status.external_id}`)
}

/** Tells a recipe's author, once for each cook. All ids are the site's own. @param {string} recipe @param {string} cook */
const cooked = async (recipe, cook) => {
  const found = await rookery.GET("/api/x/app/statuses", { params: { query: { "external_id[]": [recipe] } } })
  const author = found.data?.[0]?.author
  if (author === undefined) throw new Error(found.error?.error ?? "no such recipe")
  const { error } = await rookery.POST("/api/x/app/accounts/{external_id}/notifications", {
    params: { path: { external_id: author } },
    body: { text: `${users.get(cook)} cooked your recipe`, idempotency_key: `${recipe}:${cook}` }
  })
  if (error !== undefined) throw new Error(error.error)
}

/** @param {import("node:http").IncomingMessage} request @param {import("node:http").ServerResponse} response */
const answer = async (request, response) => {
  const { pathname, searchParams } = new URL(request.url ?? "/", "http://site")
  // A real site takes the user from its own session. Here anybody can be anybody.
  const id = searchParams.get("user") ?? ""
  const [name, file] = [users.get(id), files.get(pathname)]
  if (pathname === "/session" && name !== undefined) {
    response.end(JSON.stringify({ baseUrl: ROOKERY_URL, name, token: await tokenFor(id, name) }))
  } else if (pathname === "/cooked" && request.method === "POST" && name !== undefined) {
    await cooked(searchParams.get("recipe") ?? "", id)
    response.end()
  } else if (pathname === "/webhook") {
    await receive(request)
    response.end()
  } else if (file !== undefined) {
    response.setHeader("content-type", file.type).end(await readFile(file.path))
  } else response.writeHead(404).end()
}

createServer((request, response) => {
  answer(request, response).catch((error) => {
    console.error(`${request.url}: ${error.message}`)
    response.writeHead(400).end()
  })
}).listen(Number(SITE_PORT), "127.0.0.1", () => console.log(`Recipes is at http://127.0.0.1:${SITE_PORT}`))
