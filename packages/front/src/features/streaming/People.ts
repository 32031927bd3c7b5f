/** People who have streams open at this front, by local number, by id and by shard. */
import type { Account } from "../auth/Identity.ts"
import type { Client } from "./Client.ts"

export interface Person {
  readonly account: Account
  /** A single client, as most people have, or a list. */
  clients: Client | ReadonlyArray<Client>
  /** Number of streams that are still opening. */
  entering: number
  /** Whether the person's shard knows that they are connected here. */
  connected: boolean
  /** The person gets the events from this time on, in milliseconds since 1970. */
  since: number
}

export interface People {
  readonly byNo: Map<number, Person>
  readonly byId: Map<bigint, Person>
  readonly byShard: Map<number, Map<number, Person>>
}

export const make = (): People => ({ byNo: new Map(), byId: new Map(), byShard: new Map() })

const nobody: ReadonlyArray<Client> = []

/** Returns the person for a stream that is opening. Call `endEntering` afterwards. */
export const beginEntering = (people: People, account: Account): Person => {
  const known = people.byNo.get(account.no)
  if (known !== undefined) {
    known.entering++
    return known
  }
  const person: Person = { account, clients: nobody, entering: 1, connected: false, since: Date.now() }
  people.byNo.set(account.no, person)
  people.byId.set(account.id, person)
  const shard = people.byShard.get(account.shard) ?? new Map<number, Person>()
  shard.set(account.no, person)
  people.byShard.set(account.shard, shard)
  return person
}

const setClients = (person: Person, clients: ReadonlyArray<Client>): void => {
  person.clients = clients.length === 1 ? clients[0]! : clients
}

/** Removes a person who has no streams. Returns false if there are any. */
const forget = (people: People, person: Person): boolean => {
  if (person.entering > 0 || clientsOf(person).length > 0) return false
  people.byNo.delete(person.account.no)
  people.byId.delete(person.account.id)
  people.byShard.get(person.account.shard)?.delete(person.account.no)
  return true
}

export const add = (person: Person, client: Client): void => setClients(person, [...clientsOf(person), client])

/** Call it when a stream has opened, or has failed to. Returns true if the person has no streams left. */
export const endEntering = (people: People, person: Person): boolean => {
  person.entering--
  return forget(people, person)
}

/** Removes a client. Returns the person if it was their last one. */
export const remove = (people: People, client: Client): Person | undefined => {
  const person = people.byNo.get(client.account.no)
  if (person === undefined) return undefined
  setClients(person, clientsOf(person).filter((other) => other !== client))
  return forget(people, person) ? person : undefined
}

export const clientsOf = (person: Person): ReadonlyArray<Client> =>
  "socket" in person.clients ? [person.clients] : person.clients

/** Notes that a shard does not know who is connected. Its people must then be reported again. */
export const disconnectAll = (people: People, shard: number): void => {
  for (const person of people.byShard.get(shard)?.values() ?? []) person.connected = false
}

export const unconnected = (people: People, shard: number): Array<Person> => {
  const list: Array<Person> = []
  for (const person of people.byShard.get(shard)?.values() ?? []) if (!person.connected) list.push(person)
  return list
}
