/**
 * The texts of the app in German. People are addressed with "du". Terms: post = Beitrag, repost = teilen, like =
 * Gefällt mir, notification = Mitteilung, mute = stummschalten, block = blockieren, report = melden, suspend = sperren.
 */
import { admin } from "./de/admin.ts"
import { community } from "./de/community.ts"
import { audience } from "./de/community/audience.ts"
import { drafts } from "./de/community/drafts.ts"
import { emojiPicker } from "./de/community/emojiPicker.ts"
import { firstSteps } from "./de/community/firstSteps.ts"
import { formatting } from "./de/community/formatting.ts"
import { groups } from "./de/community/groups.ts"
import { personDialogs } from "./de/community/personDialogs.ts"
import { reasons } from "./de/community/reasons.ts"
import { refusals } from "./de/community/refusals.ts"
import { replies } from "./de/community/replies.ts"
import { searchTips } from "./de/community/searchTips.ts"
import { server } from "./de/community/server.ts"
import { conversations } from "./de/conversations.ts"
import { forYou } from "./de/forYou.ts"
import { insights } from "./de/insights.ts"
import { lists } from "./de/lists.ts"
import { log } from "./de/log.ts"
import { mail } from "./de/mail.ts"
import { moderation } from "./de/moderation.ts"
import { notified } from "./de/notified.ts"
import { operations } from "./de/operations.ts"
import { preferences } from "./de/preferences.ts"
import { push } from "./de/push.ts"
import { quotes } from "./de/quotes.ts"
import { relations } from "./de/relations.ts"
import { reports } from "./de/reports.ts"
import { sanctions } from "./de/sanctions.ts"
import { secondFactor } from "./de/secondFactor.ts"
import { setup } from "./de/setup.ts"
import { signUp } from "./de/signUp.ts"
import { threads } from "./de/threads.ts"
import { transfer } from "./de/transfer.ts"
import { video } from "./de/video.ts"
import { viewer } from "./de/viewer.ts"
import type { Words } from "./en.ts"
import { counted } from "./Grammar.ts"

const posts = counted("de", { one: "# Beitrag", other: "# Beiträge" })
const people = counted("de", { one: "# Person", other: "# Personen" })

export const de: Required<Words> = {
  // Navigation
  home: "Startseite",
  homeTabs: { latest: "Neueste Beiträge", forYou: "Für dich" },
  explore: "Entdecken",
  search: "Suche",
  notifications: "Mitteilungen",
  unread: counted("de", { other: "# ungelesen" }),
  messagesTitle: "Nachrichten",
  listsTitle: "Listen",
  bookmarks: "Lesezeichen",
  favourites: "Gefällt mir",
  profile: "Profil",
  settings: "Einstellungen",
  about: "Über uns",
  logIn: "Anmelden",
  signUp: "Konto erstellen",
  demo: {
    sample: "Eine Demo mit Beispieldaten.",
    choose: "Konto wählen",
    member: "Als Mitglied ausprobieren",
    owner: "Cluster als Eigentümer ansehen"
  },
  skipToContent: "Zum Inhalt springen",
  back: "Zurück",
  mainMenu: "Hauptmenü",
  close: "Schließen",
  cancel: "Abbrechen",
  save: "Speichern",
  saved: "Gespeichert",

  // States
  loading: "Wird geladen",
  tooManyRequests: (when: string) => `Zu viele Anfragen. Versuch es ${when} noch einmal.`,
  notLoaded: "Das konnte nicht geladen werden.",
  mayBeUpdated: "Vielleicht wurde die App aktualisiert.",
  reload: "Neu laden",
  tryAgain: "Erneut versuchen",
  offline: "Offline. Du siehst, was schon geladen war.",
  busy: {
    old: "Server ausgelastet. Das ist der letzte Stand.",
    waiting: "Der Server ist gerade ausgelastet. Das lädt gleich von selbst."
  },
  partial: "Ein Teil des Dienstes ist gerade nicht erreichbar. Hier kann etwas fehlen.",
  allCaughtUp: "Du bist auf dem neuesten Stand",
  readUntil: (when: string) => `Gelesen hattest du bis zum ${when}`,
  whileAway: "Während du weg warst",
  awayPosts: (count: number, from: number) => `${posts(count)} von ${people(from)}`,
  manyPosts: (count: number) => `Mehr als ${posts(count)}`,
  showNew: "Neue Beiträge anzeigen",
  friendsReplied: counted("de", {
    one: "# Person, der du folgst, hat geantwortet",
    other: "# Personen, denen du folgst, haben geantwortet"
  }),
  newerPosts: "Neuere Beiträge",
  next: "Weiter",
  previous: "Zurück",
  endOfList: "Das war alles",
  newPosts: counted("de", { one: "# neuer Beitrag", other: "# neue Beiträge" }),
  notDone: "Das hat nicht geklappt. Versuch es noch einmal.",
  pageMissing: "Unter dieser Adresse gibt es nichts",
  pageHiddenHint: "Vielleicht ist sie nicht öffentlich. Oder sie wurde gelöscht, oder der Link ist unvollständig.",
  pageMissingHint: "Vielleicht wurde der Beitrag gelöscht, oder der Link ist unvollständig.",
  toStart: "Zur Startseite",

  // Keyboard
  keys: "Tastenkürzel",
  nextPost: "Nächster Beitrag",
  previousPost: "Vorheriger Beitrag",
  openPost: "Beitrag öffnen",

  // Posts
  reply: "Antworten",
  repost: "Teilen",
  undoRepost: "Nicht mehr teilen",
  like: "Gefällt mir",
  unlike: "Gefällt mir nicht mehr",
  bookmark: "Lesezeichen setzen",
  removeBookmark: "Lesezeichen entfernen",
  more: "Mehr",
  reposted: (name: string) => `Von ${name} geteilt`,
  replyTo: (name: string) => `Antwort an ${name}`,
  replyToPost: "Antwort auf einen früheren Beitrag",
  edited: "bearbeitet",
  showMore: "Mehr anzeigen",
  showLess: "Weniger anzeigen",
  showAnyway: "Anzeigen",
  hide: "Verbergen",
  sensitive: "Sensibles Bild",
  filteredBy: (title: string) => `Gefiltert: ${title}`,
  picture: "Bild",
  activity: "Aktivität",
  visibility: {
    public: "Alle",
    unlisted: "Alle, aber nicht in öffentlichen Timelines",
    private: "Follower",
    direct: "Nur erwähnte Personen",
    comment: "Wer den ursprünglichen Beitrag sieht",
    only_me: "Nur ich"
  },
  replies: "Antworten",
  likedBy: counted("de", { other: "# Gefällt mir" }),
  repostedBy: counted("de", { other: "# Mal geteilt" }),
  quote: {
    count: counted("de", { one: "# Zitat", other: "# Zitate" }),
    link: "Zitierter Beitrag",
    missing: "Der zitierte Beitrag ist nicht verfügbar.",
    revoked: "Der zitierte Beitrag wurde aus diesem Zitat zurückgezogen.",
    muted: "Zitat einer stummgeschalteten Person"
  },
  noReplies: "Noch keine Antworten",
  earlierMissing: "Ein früherer Beitrag wurde gelöscht oder ist für dich nicht sichtbar.",
  beginsEarlier: "Diese Unterhaltung beginnt früher. Öffne den ersten Beitrag, um zu lesen, was davor kam.",
  repliesMissing: "Diese Seite zeigt nur einen Teil der Antworten. Öffne eine Antwort, um zu lesen, was darauf folgt.",
  repliesWithheld: "Die übrigen Antworten sind für dich nicht sichtbar.",
  replyOrder: { title: "Antworten sortieren", top: "Top-Antworten", oldest: "Älteste zuerst" },
  replyRules: {
    blocked:
      "Wegen einer Blockierung zwischen dir und der Person, die den Thread begonnen hat, kannst du hier nicht antworten.",
    locked: "Die Moderatoren der Gruppe haben diesen Thread geschlossen.",
    followers: "In diesem Thread dürfen nur Follower der Person, die ihn begonnen hat, und von ihr Erwähnte antworten.",
    mentioned: "In diesem Thread dürfen nur Personen antworten, die der erste Beitrag erwähnt.",
    nobody: "Antworten sind in diesem Thread ausgeschaltet.",
    onlyModerators: "In dieser Gruppe dürfen nur Moderatoren Threads beginnen.",
    isLocked: "Von den Moderatoren geschlossen",
    isHidden: "Von der Person ausgeblendet, die den Thread begonnen hat",
    showHidden: "Ausgeblendete Antworten anzeigen"
  },
  moreReplies: counted("de", { one: "# weitere Antwort anzeigen", other: "# weitere Antworten anzeigen" }),
  moreRepliesAtLeast: counted("de", { one: "Weitere Antworten anzeigen", other: "#+ weitere Antworten anzeigen" }),
  replyCount: counted("de", { one: "# Antwort", other: "# Antworten" }),

  // Polls
  voters: counted("de", { one: "# Person hat abgestimmt", other: "# Personen haben abgestimmt" }),
  votes: counted("de", { one: "# Stimme", other: "# Stimmen" }),
  vote: "Abstimmen",
  pollEnded: "Endergebnis",
  pollEnds: (when: string) => `Endet ${when}`,

  // Profiles
  follow: "Folgen",
  following: "Folge ich",
  unfollow: "Entfolgen",
  requested: "Angefragt",
  followsYou: "Folgt dir",
  followers: counted("de", { other: "# Follower" }),
  followingCount: counted("de", { other: "# gefolgt" }),
  joined: (date: string) => `Dabei seit dem ${date}`,
  posts: "Beiträge",
  postsAndReplies: "Mit Antworten",
  media: "Bilder",
  pinned: "Angeheftet",
  noPosts: (name: string) => `${name} hat noch nichts gepostet`,
  noPostsToShow: "Keine Beiträge zum Anzeigen",
  lockedHint: "Bestätigt Follower selbst",

  // Timelines
  homeEmpty: "Deine Timeline ist leer",
  homeEmptyHint: "Folge ein paar Leuten, dann erscheinen ihre Beiträge hier.",
  findPeople: "Leute finden",
  writePost: "Beitrag schreiben",
  openPostPage: "Zurück zum Beitrag",
  tagEmpty: "Diesen Hashtag hat noch niemand benutzt",
  publicEmpty: "Hier hat noch niemand etwas gepostet",
  bookmarksEmpty: "Noch keine Lesezeichen",
  bookmarksEmptyHint: "Setz ein Lesezeichen, um einen Beitrag wiederzufinden. Niemand sonst sieht deine Lesezeichen.",
  favouritesEmpty: "Noch nichts mit „Gefällt mir“",
  popular: "Gerade beliebt",
  community: "Beliebt in deinem Umfeld",
  newest: "Neueste",
  trending: "Im Trend",
  sharedLinks: "Geteilte Links",
  talking: counted("de", { one: "# Person spricht darüber", other: "# sprechen darüber" }),

  // Start and about
  welcome: (title: string) => `Willkommen bei ${title}`,
  serverPosts: posts,
  serverPeople: people,
  useAnyApp: "Auch jede Mastodon-App funktioniert mit diesem Server.",
  compatible: (version) => `Kompatibel mit der API von Mastodon ${version}`,
  translated: "Die Übersetzung ins Deutsche ist maschinell erstellt.",
  rules: "Regeln",
  contact: "Kontakt",

  // Search
  searchFor: "Personen, Beiträge und Hashtags suchen",
  logInToSearch: "Melde dich an, um auch Beiträge zu finden",
  searchThese: "Diese Beiträge durchsuchen",
  nothingFound: (text: string) => `Nichts gefunden für „${text}“`,
  people: "Personen",
  hashtags: "Hashtags",

  group: {
    title: "Gruppen",
    open: "Zur Gruppe",
    membersOnly: "Nur Mitglieder der Gruppe",
    why: (name) => `Der Beitrag ist in der Gruppe ${name}.`
  },

  viewer,

  write: {
    open: "Schreiben",
    title: "Schreiben",
    replyTitle: (name: string) => `Antwort an ${name}`,
    editTitle: "Bearbeiten",
    close: "Schließen",
    closeHint: "Dein Entwurf ist gespeichert",
    placeholder: "Was beschäftigt dich?",
    replyPlaceholder: "Schreib deine Antwort",
    text: "Text des Beitrags",
    post: "Posten",
    schedule: "Planen",
    save: "Speichern",
    sending: "Sendet",
    left: counted("de", { other: "Noch # Zeichen" }),
    tooLong: counted("de", { other: "# Zeichen zu viel" }),
    suggestions: counted("de", { one: "# Vorschlag", other: "# Vorschläge" }),
    draftRestored: "Dein Entwurf ist wieder da.",
    discard: "Neu anfangen",
    discarded: "Dein Entwurf ist gelöscht",
    undo: "Rückgängig",
    posted: "Gepostet",
    taken: "Zurückgenommen. Dein Text ist noch da.",
    saved: "Gespeichert",
    scheduledFor: (when: string) => `Wird am ${when} gepostet`,
    show: "Anzeigen",
    logInFirst: "Melde dich an, um zu schreiben",

    // What went wrong
    diskFull: "Der Datenträger des Servers ist voll. Dein Text ist gespeichert. Versuche es später noch einmal.",
    notSent: "Der Server hat nicht geantwortet. Dein Text ist gespeichert. Versuch es noch einmal.",
    offline: "Du bist offline. Dein Text ist gespeichert. Poste ihn, wenn du wieder online bist.",
    tooMany:
      "Du hast in kurzer Zeit viel gepostet. Dein Text ist gespeichert. Versuch es in ein paar Minuten noch einmal.",
    busyUntil: (when: string) =>
      `Der Server ist ausgelastet. Dein Text ist gespeichert. Versuch es ${when} noch einmal.`,
    tooManyUntil: (when: string) =>
      `Du hast in kurzer Zeit viel gepostet. Dein Text ist gespeichert. Versuch es ${when} noch einmal.`,
    loggedOut: "Deine Anmeldung ist abgelaufen. Dein Text ist gespeichert. Melde dich an und komm zurück.",
    refused: (reason: string) => `Der Server hat das nicht angenommen: ${reason}`,
    noRoom: "Dieser Browser hat keinen Platz für deinen Entwurf. Schließ diese Seite nicht.",
    targetGone:
      "Den Beitrag zu diesem Entwurf gibt es nicht mehr. Du kannst den Entwurf als neuen Beitrag senden. Prüfe, wer ihn sehen kann.",
    audienceWaits: "Diese Sichtbarkeit geht erst nach dem Update des Servers. Wähle eine andere, um jetzt zu posten.",
    parentMissing: "Den Beitrag, auf den du antworten willst, gibt es nicht mehr.",

    // Pictures
    addPictures: "Bilder hinzufügen",
    dropPictures: "Bilder hier ablegen",
    describe: "Beschreiben",
    described: "Beschrieben",
    pictureNumber: (number: number) => `(Bild ${number})`,
    pictureSettings: (number: number) => `Beschreibung von Bild ${number}`,
    description: "Was ist auf dem Bild?",
    descriptionHint: "Für alle, die es nicht sehen können, und für die Suche.",
    focus: "Tippe auf das, was sichtbar bleiben muss, wenn das Bild beschnitten wird. Pfeiltasten bewegen den Punkt.",
    done: "Fertig",
    removePicture: (number: number) => `Bild ${number} entfernen`,
    moveEarlier: (number: number) => `Bild ${number} nach vorn`,
    moveLater: (number: number) => `Bild ${number} nach hinten`,
    sensitivePictures: "Bilder verdecken, bis jemand sie sehen will",
    uploading: (name: string) => `${name} wird hochgeladen`,
    uploadFailed: (name: string) => `${name} konnte nicht hochgeladen werden.`,
    tooLarge: (name: string, limit: string) => `${name} ist größer als ${limit}.`,
    picturesMax: (count: number) => `Ein Beitrag hat höchstens ${count} Bilder.`,
    pictureGone: "Einige Bilder dieses Entwurfs sind nicht mehr auf dem Server. Füge sie noch einmal hinzu.",

    // Polls
    addPoll: "Umfrage hinzufügen",
    removePoll: "Umfrage entfernen",
    option: (number: number) => `Option ${number}`,
    pollQuestion: "Schreib deine Frage als Text des Beitrags.",
    addOption: "Option hinzufügen",
    removeOption: (number: number) => `Option ${number} entfernen`,
    runs: "Dauer",
    severalChoices: "Mehrere Antworten",
    hiddenTotals: "Ergebnisse bis zum Ende verbergen",
    votesRestart: "Wenn du die Umfrage änderst, werden alle Stimmen gelöscht.",

    // Options
    addWarning: "Inhaltswarnung hinzufügen",
    removeWarning: "Inhaltswarnung entfernen",
    warning: "Inhaltswarnung",
    visibility: "Wer kann es sehen",
    language: "Sprache",
    addTime: "Später posten",
    removeTime: "Doch jetzt posten",
    time: "Zeit",
    tooSoon: "Wähle eine Zeit, die mindestens 5 Minuten in der Zukunft liegt.",

    // Drafts and scheduled posts
    drafts: "Entwürfe",
    continue: "Weiterschreiben",
    scheduled: "Geplante Beiträge",
    cancel: "Abbrechen",

    // The menu of a post
    edit: "Bearbeiten",
    delete: "Löschen",
    deleteQuestion: "Diesen Beitrag löschen? Er verschwindet für alle.",
    rewrite: "Löschen und neu schreiben",
    rewriteQuestion:
      "Diesen Beitrag löschen und neu schreiben? „Gefällt mir“ und Antworten gehen verloren, und er ist nicht mehr geteilt.",
    keep: "Behalten",
    deleted: "Gelöscht",
    pin: "Im Profil anheften",
    unpin: "Vom Profil lösen",
    pinned: "In deinem Profil angeheftet",
    unpinned: "Nicht mehr angeheftet",
    mute: "Unterhaltung stummschalten",
    unmute: "Unterhaltung nicht mehr stummschalten",
    muted: "Du bekommst keine Mitteilungen mehr aus dieser Unterhaltung",
    unmuted: "Du bekommst wieder Mitteilungen aus dieser Unterhaltung",
    share: "Link teilen",
    copyLink: "Link kopieren",
    copied: "Link kopiert",
    why: "Warum sehe ich das?",

    // Earlier versions
    edits: "Versionen",
    fileRemoved: "Diese Version hatte eine Datei, die später entfernt wurde.",
    editsHint: "Neue Wörter sind unterstrichen, entfernte durchgestrichen.",
    empty: "Kein Text"
  },

  // Account
  signingIn: "Du wirst angemeldet",
  notSignedIn: "Du bist nicht angemeldet",
  notSignedInHint: "Vielleicht ist die Anmeldung abgelaufen.",
  logInFirst: "Melde dich an, um diese Seite zu sehen",
  loggedOut: (name: string) => `@${name} wurde abgemeldet. Melde dich wieder an.`,
  logOut: "Abmelden",

  // Larger areas have their own files.
  refusals,
  relations,
  setup,
  threads,
  areas: {
    admin,
    community,
    conversations,
    emojiPicker,
    firstSteps,
    formatting,
    forYou,
    groups,
    insights,
    lists,
    log,
    mail,
    moderation,
    notified,
    operations,
    personDialogs,
    preferences,
    push,
    quotes,
    audience,
    drafts,
    reasons,
    replies,
    reports,
    sanctions,
    searchTips,
    secondFactor,
    server,
    signUp,
    transfer,
    video
  }
}
