/** The site's server. It signs tokens for its users, runs their club, notifies them, and hears of likes through a webhook. */
import { createAppClient, signToken, verifyWebhook } from "@rookery/client/server"
import { readFile } from "node:fs/promises"
import { createServer } from "node:http"
import { text } from "node:stream/consumers"

const { ROOKERY_URL: url = "http://127.0.0.1:8080", SITE_PORT = "3000" } = process.env
const signingKey = JSON.parse(await readFile("key.json", "utf8"))
const secret = await readFile("webhook.secret", "utf8")
const app = createAppClient({ url, serverKey: JSON.parse(await readFile("server-key.json", "utf8")).secret })

const users = new Map([["17", "Ann"], ["18", "Bob"], ["19", "Cat"]])

// The club is private, and has the site's own id. This call creates it, or sets its members to these again.
const members = [{ external_id: "17" }, { external_id: "18" }]
const { group: club } = await app.setGroup("club/soup", { display_name: "The soup club", members })

const files = new Map([
  ["/", { path: "index.html", type: "text/html" }],
  ["/feed.mjs", { path: "feed.mjs", type: "text/javascript" }],
  ["/rookery.js", { path: "node_modules/@rookery/client/index.js", type: "text/javascript" }]
])

/** Tells a recipe's author, once for each cook. All ids are the site's own. @param {string} recipe @param {string} cook */
const cooked = async (recipe, cook) => {
  const [found] = await app.get("/api/x/app/statuses", { query: { "external_id[]": [recipe] } })
  if (found?.author === undefined) throw new Error("no such recipe")
  await app.post("/api/x/app/accounts/{external_id}/notifications", {
    path: { external_id: found.author },
    body: { text: `${users.get(cook)} cooked your recipe` },
    idempotencyKey: `${recipe}:${cook}`
  })
}

/** @param {import("node:http").IncomingMessage} request @param {import("node:http").ServerResponse} response */
const answer = async (request, response) => {
  const { pathname, searchParams } = new URL(request.url ?? "/", "http://site")
  // A real site takes the user from its own session. Here anybody can be anybody.
  const user = searchParams.get("user") ?? ""
  const [name, file] = [users.get(user), files.get(pathname)]
  if (pathname === "/session" && name !== undefined) {
    response.end(JSON.stringify({ url, name, clubId: club.id }))
  } else if (pathname === "/token" && name !== undefined) {
    // The names count only for a user's first token, which creates their account.
    response.end(await signToken({ url, signingKey, user, username: name.toLowerCase(), displayName: name }))
  } else if (pathname === "/cooked" && request.method === "POST" && name !== undefined) {
    await cooked(searchParams.get("recipe") ?? "", user)
    response.end()
  } else if (pathname === "/join" && request.method === "POST" && name !== undefined) {
    await app.changeMembers("club/soup", [{ external_id: user, role: "member" }])
    response.end()
  } else if (pathname === "/webhook") {
    const { data, type } = verifyWebhook({ secret, body: await text(request), headers: request.headers })
    // A real site would send a mail. An event may come twice, with the same `id`.
    if (type === "favourite.created") console.log(`${data.account.username} likes ${data.status.external_id}`)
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
