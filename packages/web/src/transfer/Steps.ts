/**
 * Imports one entry. Each step leaves alone what is there already, so people can continue an import with the same file.
 */
import type { Api, Relationship } from "../api/Api.ts"
import { unlessMissing } from "../api/Errors.ts"
import type { Action, Entry } from "./Plan.ts"

/** Resolves to `refused` if the entry would replace something that the person wrote. */
export type Step = (entry: Entry) => Promise<"refused" | void>

/** Makes the steps of one import. */
export const makeSteps = (api: Api): Readonly<Record<Action, Step>> => {
  const person = (id: string) => api.v1.accounts.$select(id)
  const post = (id: string) => api.v1.statuses.$select(id)
  const relationshipTo = async (acct: string): Promise<Relationship> => {
    const { id } = await api.v1.accounts.lookup({ acct })
    const [relationship] = await api.v1.accounts.relationships.fetch({ id: [id], withSuspended: true })
    return relationship!
  }

  /** By title. */
  let lists: Map<string, string> | undefined
  const listNamed = async (title: string): Promise<string> => {
    lists ??= new Map((await api.v1.lists.list()).map((list) => [list.title.normalize("NFC"), list.id]))
    if (!lists.has(title)) lists.set(title, (await api.v1.lists.create({ title })).id)
    return lists.get(title)!
  }

  return {
    follow: async ({ follow = {}, name }) => {
      const now = await relationshipTo(name)
      if (!(now.following || now.requested)) await person(now.id).follow(follow)
      // The other settings would take posts away, or undo a choice.
      else if (follow.notify === true && !now.notifying) await person(now.id).follow({ notify: true })
    },
    block: async ({ name }) => {
      const { blocking, id } = await relationshipTo(name)
      if (!blocking) await person(id).block()
    },
    mute: async ({ expiresAt, hidesNotifications: notifications = true, name }) => {
      const { id, muting } = await relationshipTo(name)
      if (muting) return
      if (expiresAt === undefined) return void await person(id).mute({ notifications })
      const duration = Math.ceil((expiresAt - Date.now()) / 1_000)
      if (duration > 0) await person(id).mute({ notifications, duration })
    },
    list: async ({ list, name }) => {
      const { id } = await api.v1.accounts.lookup({ acct: name })
      const listId = await listNamed(list!)
      if ((await person(id).lists.list()).some((one) => one.id === listId)) return
      await api.v1.lists.$select(listId).accounts.create({ accountIds: [id] })
    },
    bookmark: async ({ name }) => {
      if (!(await post(name).fetch()).bookmarked) await post(name).bookmark()
    },
    like: async ({ name }) => {
      if (!(await post(name).fetch()).favourited) await post(name).favourite()
    },
    hashtag: async ({ name }) => void await api.v1.tags.$select(name).follow(),
    note: async ({ name, note }) => {
      const now = await relationshipTo(name)
      if ((now.note ?? "") !== "") return now.note === note ? undefined : "refused"
      await person(now.id).note.create({ comment: note! })
    },
    filter: async ({ filter, name, posts = [] }) => {
      const wordsOf = (keywords: ReadonlyArray<{ readonly keyword?: string | null | undefined } | null>): string =>
        JSON.stringify(keywords.map((one) => one?.keyword ?? "").sort())
      const wanted = wordsOf(filter!.keywordsAttributes ?? [])
      const { id, statuses } =
        (await api.v2.filters.list()).find(({ keywords, title }) => title === name && wordsOf(keywords) === wanted) ??
          await api.v2.filters.create(filter!)
      for (const statusId of posts.filter((one) => !statuses.some((known) => known.statusId === one))) {
        // A post that is gone needs no filter.
        await api.v2.filters.$select(id).statuses.create({ statusId }).catch(unlessMissing)
      }
    }
  }
}
