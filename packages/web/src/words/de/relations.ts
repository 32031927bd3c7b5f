/** Texts about other people: follows, mutes, blocks, notes and reports. */
import { counted } from "../Grammar.ts"

const others = counted("de", { one: "1 weiteren Person", other: "# weiteren" })

export const relations = {
  // Vorschläge
  suggestions: "Wem folgen?",
  moreSuggestions: "Mehr Menschen",
  follows: "Folgt denselben Menschen wie du",
  sameTags: "Schreibt über deine Hashtags",
  popular: "Hier beliebt",
  featuredHere: "Von diesem Server empfohlen",
  dismiss: (name: string) => `${name} nicht vorschlagen`,
  connectedThrough: (names: ReadonlyArray<string>) =>
    `Ihr seid verbunden über ${new Intl.ListFormat("de").format(names)}`,

  noFollowers: (name: string) => `Noch folgt niemand ${name}`,
  noFollowing: (name: string) => `${name} folgt noch niemandem`,
  hidden: (name: string) => `${name} zeigt diese Liste nicht`,
  familiar: (names: ReadonlyArray<string>, count: number) =>
    `Gefolgt von ${new Intl.ListFormat("de").format(count === 0 ? names : [...names, others(count)])}`,

  // Follow requests
  requests: "Follower-Anfragen",
  requestsCount: counted("de", { one: "1 Follower-Anfrage", other: "# Follower-Anfragen" }),
  noRequests: "Niemand wartet",
  noRequestsHint: "Wenn du deine Follower selbst bestätigst, erscheinen Anfragen hier.",
  accept: "Annehmen",
  reject: "Ablehnen",
  rejected: "Abgelehnt",

  // Menu of a person
  options: (name: string) => `Optionen für ${name}`,
  notify: "Bei neuen Beiträgen benachrichtigen",
  notNotify: "Nicht mehr benachrichtigen",
  hideReposts: "Geteilte Beiträge ausblenden",
  showReposts: "Geteilte Beiträge anzeigen",
  feature: "In meinem Profil empfehlen",
  notFeature: "Aus meinem Profil entfernen",
  addToList: "Zu einer Liste hinzufügen",
  note: "Private Notiz schreiben",
  editNote: "Private Notiz bearbeiten",
  share: "Link kopieren",
  copied: "Link kopiert",
  removeFollower: "Als Follower entfernen",
  mute: (name: string) => `${name} stummschalten`,
  unmute: (name: string) => `${name} nicht mehr stummschalten`,
  block: (name: string) => `${name} blockieren`,
  unblock: (name: string) => `${name} nicht mehr blockieren`,
  unmuteNow: "Aufheben",
  mutedUntil: (when: string) => `Bis zum ${when}`,
  unblockNow: "Entblocken",
  report: (name: string) => `${name} melden`,
  undo: "Rückgängig",
  done: {
    muted: (name: string) => `Du siehst keine Beiträge von ${name} mehr`,
    unmuted: (name: string) => `Du siehst wieder Beiträge von ${name}`,
    blocked: (name: string) => `${name} ist blockiert`,
    unblocked: (name: string) => `${name} ist nicht mehr blockiert`,
    removed: (name: string) => `${name} folgt dir nicht mehr`,
    notify: (name: string) => `Du bekommst eine Mitteilung, wenn ${name} etwas postet`
  },

  // The menu at one's own picture
  you: (name: string) => `${name}: deine Seiten und Konten`,
  switchTo: (name: string) => `Zu ${name} wechseln`,
  addAccount: "Konto hinzufügen",
  logOutOf: (name: string) => `@${name} abmelden`,

  // Dialogs have more texts in personDialogs.ts.
  muteNow: "Stummschalten",
  blockNow: "Blockieren",
  noteAbout: (name: string) => `Notiz über ${name}`,
  myNote: "Meine Notiz",
  muted: "Stummgeschaltet"
}
