/** The site in the browser. It talks to Rookery directly, with tokens from the site's server. */
import { createClient } from "@rookery/client"
/** @import { ListState, LiveList, LiveNotification, Status } from "@rookery/client" */

const address = new URLSearchParams(location.search)
/** On a recipe's page, `recipe` is the site's id of it. That is also the name of its feed of tips. */
const [user, recipe, postId] = [address.get("user") ?? "17", address.get("recipe"), address.get("post")]
const { clubId, name, url } = await (await fetch(`/session?user=${user}`)).json()
const rookery = createClient({ url, token: () => fetch(`/token?user=${user}`) })

/** @param {string} selector @param {ParentNode} parent */
const find = (selector, parent = document) => /** @type {HTMLElement} */ (parent.querySelector(selector))

/** @param {Record<string, string>} page */
const linkTo = (page) => `?${new URLSearchParams({ user, ...page })}`

/** @param {Error | undefined} error */
const showError = (error) => find("[role=alert]").textContent = error?.message ?? ""
addEventListener("unhandledrejection", ({ reason }) => showError(reason))

/** @param {Status} entry */
const cardOf = (entry) => {
  const post = entry.reblog ?? entry
  const card = document.createElement("article")
  card.innerHTML = find("template").innerHTML
  // Rookery escapes `content`. Names and custom fields are as users sent them, so they must stay text.
  find("h2", card).innerHTML = post.content
  const day = new Date(post.created_at).toLocaleDateString("en", { dateStyle: "medium" })
  const kind = post.in_reply_to_id ? "a comment" : post.group ? "in the club" : post.feeds && "a tip"
  const about = kind ?? `${Number(post.custom?.minutes)} minutes`
  find("small", card).textContent = `${post.account.display_name} · ${day} · ${about}`
  for (const { description, preview_url: src } of post.media_attachments) {
    card.prepend(Object.assign(new Image(), { src, alt: description ?? "" }))
  }
  const feed = post.feeds?.[0] ?? post.external_id
  Object.assign(find(".tips", card), { href: linkTo({ recipe: feed ?? "" }), hidden: !feed })
  const textContent = `Comments · ${post.replies_count}`
  Object.assign(find(".comments", card), { href: linkTo({ post: post.id }), textContent })
  find("button", card).textContent = `${post.favourited ? "Liked" : "Like"} · ${post.favourites_count}`
  // Every live list of the client shows the result of a write by itself.
  find("button", card).onclick = () => rookery.post("/api/v1/statuses/{id}/favourite", { path: { id: post.id } })
  return card
}

/** @template View @param {LiveList<View>} list @param {(snapshot: View & ListState) => ReadonlyArray<Status>} postsOf */
const show = (list, postsOf) => {
  list.subscribe((snapshot) => {
    find("main").replaceChildren(...postsOf(snapshot).map(cardOf))
    find("#more").hidden = !snapshot.hasMore
    showError(snapshot.error)
  })
  find("#more").onclick = list.loadMore
}

/** @param {string} title @param {string} selector @param {(form: HTMLFormElement) => Promise<unknown>} send */
const offer = (title, selector, send) => {
  find("h1").textContent = title
  const form = /** @type {HTMLFormElement} */ (find(selector))
  form.hidden = false
  form.onsubmit = async (event) => {
    event.preventDefault()
    await send(form)
    form.reset()
  }
}

/** @param {LiveNotification} entry */
const lineOf = ({ accounts, app_message, notifications_count: count, status, type }) => {
  const who = `${accounts[0]?.display_name}${type === "favourite" && count > 1 ? ` and ${count - 1} more` : ""}`
  const did = type === "favourite" ? "liked your post" : type === "mention" ? "wrote to you" : `sent a ${type}`
  const link = Object.assign(document.createElement("a"), { textContent: app_message?.text ?? `${who} ${did}` })
  if (status) link.href = linkTo({ post: status.in_reply_to_id ?? status.id })
  return link
}

const bell = rookery.liveNotifications()
bell.subscribe(({ notifications, unreadCount }) => {
  find("summary").textContent = `Bell · ${unreadCount}`
  find("#bell").replaceChildren(...notifications.map(lineOf))
})
find("summary").onclick = bell.markRead
find("#home").setAttribute("href", linkTo({}))
find("#club").setAttribute("href", linkTo({ club: "" }))

if (postId) {
  show(rookery.liveThread(postId), ({ post, replies }) => post ? [post, ...replies] : [])
  offer("Comments", "#write", (form) => rookery.publish({ status: form.text.value, in_reply_to_id: postId }))
} else if (address.has("club")) {
  const club = rookery.liveGroup(clubId, { query: { exclude_replies: true } })
  show(club, ({ posts }) => posts)
  offer("The soup club", "#write", (form) => rookery.publish({ status: form.text.value, group_id: clubId }))
  // Rookery refuses the list to somebody who is no member. The site's server decides who is one.
  club.subscribe(({ state }) => find("#join").hidden = state !== "failed")
  find("#join").onclick = () => fetch(`/join?user=${user}`, { method: "POST" }).then(club.reload)
} else if (recipe) {
  show(rookery.liveFeed(recipe), ({ posts }) => posts)
  offer(`Tips for ${recipe}`, "#tip", (form) => rookery.publish({ status: form.tip.value, feeds: [recipe] }))
  const feed = { path: { name: recipe } }
  /** @param {{ following?: boolean }} state */
  const showFollow = ({ following }) => {
    const path = following ? "/api/x/feeds/{name}/unfollow" : "/api/x/feeds/{name}/follow"
    find("#follow").textContent = following ? "Unfollow" : "Follow"
    find("#follow").onclick = async () => showFollow(await rookery.post(path, feed))
  }
  find("#cooked").onclick = async () => {
    const { ok } = await fetch(`/cooked${location.search}`, { method: "POST" })
    find("#cooked").textContent = ok ? "Cooked" : "Try again"
  }
  showFollow(await rookery.get("/api/x/feeds/{name}", feed))
} else {
  show(rookery.liveHome(), ({ posts }) => posts.filter((post) => !post.in_reply_to_id))
  offer(`What ${name}'s friends cook`, "#dish", (form) => {
    // A real site saves the recipe first, and uses its id. Sending that again would not post twice.
    const [custom, external_id] = [{ minutes: form.minutes.valueAsNumber }, `recipe/${Date.now()}`]
    return rookery.publish({ status: form.dish.value, files: form.photo.files, custom, external_id })
  })
}
