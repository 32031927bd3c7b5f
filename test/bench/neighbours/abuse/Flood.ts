/** Abuse with many requests: each connection sends the next one as soon as it has an answer. */
import * as HttpConnection from "../../load/HttpConnection.ts"
import { type Abuse, type AbuserAccess, address } from "./AbuserAccess.ts"
import { picture } from "./Picture.ts"

/** Number of simultaneous requests. */
const atOnce = 48

/** Returns the request with this number, from 0. Undefined if there are no more. */
type Requests = (access: AbuserAccess) => (number: number) => Buffer | undefined

const flood = (requests: Requests): Abuse => (access, tally) => {
  const requestOf = requests(access)
  const connections = Array.from({ length: atOnce }, () => HttpConnection.open(access.port, address))
  let [next, isOver] = [0, false]
  const send = (connection: HttpConnection.HttpConnection): void => {
    const request = isOver ? undefined : requestOf(next++)
    if (request === undefined) return
    connection.send(request, (answer) => {
      if (isOver) return
      tally.add(answer?.status ?? "closed")
      send(connection)
    })
  }
  for (const connection of connections) send(connection)
  return () => {
    isOver = true
    for (const connection of connections) connection.close()
  }
}

const host = "127.0.0.1"

const post = (access: AbuserAccess, path: string, body: unknown, token = access.token): Buffer =>
  HttpConnection.request("POST", path, host, token, JSON.stringify(body))

const anonymous = (path: string): Buffer => Buffer.from(`GET ${path} HTTP/1.1\r\nHost: ${host}\r\n\r\n`)

const at = <A>(list: ReadonlyArray<A>, number: number): A => list[number % list.length]!

/** Requests that each took the server a second or more in earlier versions. */
const hostileTexts: Requests = (access) => {
  const depth = 100_000
  const nested = `{"status":"x","poll":${"[".repeat(depth)}${"]".repeat(depth)}}`
  const requests = [
    HttpConnection.request("GET", `/api/v1/tags/-@${"a".repeat(15_000)}@`, host, access.token),
    post(access, "/api/v1/statuses", { status: `#a${"\u200c".repeat(7_900)}b` }),
    // The longest such text that is still valid.
    post(access, "/api/v1/statuses", { status: `#a${"\u200c".repeat(2_600)}b` }),
    post(access, "/api/v1/statuses", { status: "x", media_ids: Array.from({ length: 64_000 }, () => 1) }),
    HttpConnection.request("POST", "/api/v1/statuses", host, access.token, nested)
  ]
  return (number) => at(requests, number)
}

const wrongPasswords: Requests = (access) => (number) =>
  post(access, "/oauth/token", {
    grant_type: "password",
    client_id: access.clientId,
    client_secret: access.clientSecret,
    username: at(access.names, number),
    password: `guess ${number}`
  })

const signUps: Requests = (access) => {
  const run = Date.now().toString(36)
  return (number) => {
    const username = `x${run}_${number}`
    return post(access, "/api/v1/accounts", {
      username,
      email: `${username}@example.org`,
      password: "correct-horse",
      agreement: true
    }, access.appToken)
  }
}

const posts: Requests = (access) => (number) =>
  post(access, "/api/v1/statuses", { status: `flood ${number} #flood`.padEnd(140, " of words") })

const deletions: Requests = (access) => (number) => {
  const id = access.posts[number]
  return id === undefined ? undefined : HttpConnection.request("DELETE", `/api/v1/statuses/${id}`, host, access.token)
}

/** Follows everybody, then unfollows everybody, and so on. */
const follows: Requests = (access) => (number) => {
  const verb = Math.floor(number / access.people.length) % 2 === 0 ? "follow" : "unfollow"
  return post(access, `/api/v1/accounts/${at(access.people, number)}/${verb}`, {})
}

const searches: Requests = (access) => {
  const words = "the quick brown fox jumps over the lazy dog old post".split(" ")
  return (number) => {
    const question = `${at(words, number)} ${at(words, Math.floor(number / 3))} ${number % 1_000}`
    return HttpConnection.request(
      "GET",
      `/api/v2/search?limit=40&q=${encodeURIComponent(question)}`,
      host,
      access.token
    )
  }
}

const uploads: Requests = (access) => {
  const boundary = "abuse"
  const part =
    `--${boundary}\r\ncontent-disposition: form-data; name="file"; filename="a.png"\r\ncontent-type: image/png\r\n\r\n`
  const body = Buffer.concat([Buffer.from(part), picture(7_680, 4_320), Buffer.from(`\r\n--${boundary}--\r\n`)])
  const head = `POST /api/v2/media HTTP/1.1\r\nHost: ${host}\r\nAuthorization: Bearer ${access.token}\r\n` +
    `Content-Type: multipart/form-data; boundary=${boundary}\r\nContent-Length: ${body.length}\r\n\r\n`
  const request = Buffer.concat([Buffer.from(head), body])
  return () => request
}

/** Reads the largest answers that valid posts can cause, with and without a token. */
const largeAnswers: Requests = ({ accountId, thread, token }) => {
  const paths = [
    `/api/v1/statuses/${thread[0]}/context`,
    `/api/x/posts?ids=${thread.slice(0, 128).join(",")}`,
    `/api/v1/accounts/${accountId}/statuses?limit=40`
  ]
  const requests = paths.flatMap((path) => [HttpConnection.request("GET", path, host, token), anonymous(path)])
  return (number) => at(requests, number)
}

/** Makes the server render pages of the web app: profiles, and now and then a huge thread. */
const pages: Requests = ({ name, names, thread }) => (number) =>
  anonymous(number % 100 < 99 ? `/@${at(names, number)}` : `/@${name}/${thread[0]}`)

export const floods = {
  "hostile-texts": flood(hostileTexts),
  passwords: flood(wrongPasswords),
  "sign-ups": flood(signUps),
  posts: flood(posts),
  deletions: flood(deletions),
  follows: flood(follows),
  searches: flood(searches),
  uploads: flood(uploads),
  "large-answers": flood(largeAnswers),
  pages: flood(pages)
}
