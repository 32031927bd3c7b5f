/** Texts about groups. */
import type { AreaTexts } from "../../en.ts"
import { counted } from "../../Grammar.ts"

export const groups: AreaTexts["groups"] = {
  mine: "Meine Gruppen",
  directory: "Gruppen finden",
  search: "Nach Gruppen suchen",
  searchPosts: "Beiträge dieser Gruppe durchsuchen",
  noneMine: "Du bist noch in keiner Gruppe",
  none: "Noch keine Gruppen",
  hint: "Eine Gruppe ist ein Ort für die Beiträge einer Klasse, eines Teams oder eines Vereins.",
  create: "Neue Gruppe",
  createNow: "Gruppe erstellen",
  mayNotCreate: "Du kannst auf diesem Server keine Gruppe erstellen",
  memberCount: counted("de", { one: "# Mitglied", other: "# Mitglieder" }),
  unread: counted("de", { one: "# ungelesener Beitrag", other: "# ungelesene Beiträge" }),

  name: "Name",
  username: "Benutzername",
  usernameHint: "Buchstaben, Ziffern und Unterstriche. Er lässt sich später nicht ändern.",
  description: "Beschreibung",
  seenByAll: "Name, Beschreibung und Regeln sehen alle, auch bei einer privaten Gruppe.",
  whoReads: "Wer sie lesen kann",
  staysSo: "Das lässt sich später nicht ändern.",
  visibility: {
    public: "Öffentliche Gruppe",
    private: "Private Gruppe"
  },
  visibilityHints: {
    public: "Wer diesen Server lesen kann, kann auch ihre Beiträge lesen.",
    private: "Nur Mitglieder können ihre Beiträge lesen, auch die früheren."
  },
  whoJoins: "Wer beitreten kann",
  joining: {
    open: "Alle können beitreten",
    approval: "Moderatoren bestätigen neue Mitglieder",
    invitation: "Nur mit Einladung"
  },
  discoverable: "Im Verzeichnis zeigen",

  join: "Beitreten",
  ask: "Beitritt anfragen",
  withdraw: "Anfrage zurückziehen",
  accept: "Annehmen",
  decline: "Ablehnen",
  states: {
    invited: "Du bist eingeladen",
    requested: "Wartet auf Bestätigung",
    banned: "Du bist aus dieser Gruppe ausgeschlossen"
  },
  leave: "Gruppe verlassen",
  leaveQuestion: (name) => `${name} verlassen? Deine Beiträge bleiben in der Gruppe.`,
  choices: "Deine Einstellungen",
  home: "Beiträge auf der Startseite zeigen",
  notify: "Mitteilung bei neuen Beiträgen",
  members: "Mitglieder",
  roles: {
    member: "Mitglied",
    moderator: "Moderator",
    owner: "Gruppeninhaber"
  },
  repliesAtLeast: counted("de", { one: "Mindestens # Antwort", other: "Mindestens # Antworten" }),
  noPosts: "Noch keine Beiträge",
  closed: "Diese Gruppe ist privat",
  closedHint: "Nur Mitglieder sehen ihre Beiträge und wer dabei ist.",
  ownPosts: "Deine Beiträge in dieser Gruppe",
  ownPostsHint: "Die Mitglieder können sie weiterhin lesen. Du kannst sie hier löschen.",

  writeIn: "Schreib an die Gruppe",
  audience: {
    public: (name) => `Beitrag in ${name}. Alle können ihn sehen.`,
    private: (name) => `Nur Mitglieder von ${name} können das sehen.`
  },
  membersOnly: {
    seenByAll: "Name, Beschreibung und Regeln sehen alle Mitglieder dieses Servers, auch bei einer privaten Gruppe.",
    audience: { public: (name) => `Beitrag in ${name}. Alle Mitglieder dieses Servers können das sehen.` },
    readers: {
      public: "Alle Mitglieder dieses Servers können das sehen.",
      unlisted: "Alle Mitglieder dieses Servers können das sehen, aber es erscheint nicht in öffentlichen Timelines."
    }
  },
  readers: {
    public: "Alle können das sehen.",
    unlisted: "Alle können das sehen, aber es erscheint nicht in öffentlichen Timelines.",
    private: "Nur deine Follower und erwähnte Personen können das sehen.",
    direct: "Nur erwähnte Personen können das sehen.",
    comment: "Das sieht nur, wer den ursprünglichen Beitrag sehen kann.",
    only_me: "Nur du kannst das sehen."
  },
  gone: "Diese Gruppe ist nicht verfügbar.",
  goneName: "Nicht verfügbare Gruppe",
  unclear: (name) =>
    `${name} ist eine private Gruppe. Beginne mit ihrem Namen, um dort zu schreiben. Entferne sonst das @.`,
  joinFirst: (name) => `Nur Mitglieder können in ${name} schreiben.`,
  otherGroup: (name) => `Dieser Beitrag kann nicht an ${name} gehen. Beginne ihn nicht mit diesem Namen.`,

  notified: {
    "group.invitation": (group, who) => `${who} hat dich in ${group} eingeladen`,
    "group.request": (group, who, count) => `${who} ${count === 1 ? "möchte" : "möchten"} ${group} beitreten`,
    "group.approval": (group) => `Du wurdest in ${group} aufgenommen`,
    "group.owner": (group) => `Du bist jetzt Inhaber von ${group}`,
    "group.moderator": (group) => `Du moderierst jetzt ${group}`,
    "group.removal": (group) => `Du wurdest aus ${group} entfernt`,
    "group.post_removal": (group) => `Die Moderation hat deinen Beitrag in ${group} gelöscht`
  },
  seeInvitation: "Einladung ansehen",
  seeRequests: "Anfragen ansehen",

  manage: "Gruppe verwalten",
  tabs: {
    requests: "Anfragen",
    invitations: "Einladungen",
    bans: "Ausschlüsse",
    reports: "Meldungen"
  },
  empty: {
    requests: "Niemand wartet auf den Beitritt",
    invitations: "Keine offenen Einladungen",
    bans: "Niemand ist ausgeschlossen",
    reports: "Keine offenen Meldungen"
  },
  find: {
    invitations: "Personen zum Einladen suchen",
    bans: "Personen zum Ausschließen suchen"
  },
  requestsWaiting: "Es gibt Beitrittsanfragen",
  reportsWaiting: "Es gibt offene Meldungen",
  link: {
    title: "Beitrittslink",
    hint: "Wer den Link oder seinen QR-Code hat, kann ohne Anfrage beitreten.",
    newcomers: {
      admitted: "Wer ihn hat, kann beitreten und dafür ein Konto erstellen.",
      approval: "Wer ihn hat, kann beitreten. Neue Konten warten auf die Freigabe durch die Moderation des Servers.",
      refused: "Wer ihn und ein Konto hier hat, kann beitreten. Er erstellt keine Konten."
    },
    end: "Link beenden",
    dependsOn: (name) => `Er funktioniert nur, solange ${name} Moderator oder Inhaber dieser Gruppe ist.`,
    endsWithRole:
      "Der Beitrittslink der Gruppe und sein QR-Code funktionieren dann nicht mehr, denn der Link endet mit der Rolle der Person, die ihn erstellt hat. Andere Moderatoren oder Inhaber können einen neuen erstellen.",
    endQuestion: "Diesen Link beenden? Er und sein QR-Code funktionieren dann nicht mehr. Wer beigetreten ist, bleibt.",
    paused: "Funktioniert zurzeit nicht",
    invalid: "Dieser Link funktioniert nicht mehr",
    invalidHint: "Bitte die Moderation der Gruppe um einen neuen."
  },
  personal: {
    isFor: (name) => `Diese Einladung ist für ${name}`,
    forOther: "Diese Einladung gilt für eine andere E-Mail-Adresse",
    loggedInAs: (name) =>
      `Du bist als ${name} angemeldet. Wenn die Einladung dir gehört, dieses Konto aber nicht, melde dich zuerst ab.`,
    logOut: "Abmelden und weiter",
    isMine: (name) => `Sie ist für mich: als ${name} beitreten`,
    question: (name) =>
      `Als ${name} beitreten? Der Link gilt nur einmal. Tu das also nur, wenn die Einladung für dich ist.`
  },
  invitePeople: "Personen einladen",
  invite: "Einladen",
  invited: (name) => `${name} ist eingeladen`,
  uninvite: "Zurückziehen",
  admit: "Aufnehmen",
  reject: "Ablehnen",
  appoint: {
    member: "Zum einfachen Mitglied machen",
    moderator: "Zum Moderator machen",
    owner: "Zum Gruppeninhaber machen"
  },
  ownerQuestion: (name) => `${name} zum Inhaber machen? Inhaber können deine Rolle ändern und die Gruppe löschen.`,
  remove: "Aus der Gruppe entfernen",
  removeQuestion: (name) => `${name} aus der Gruppe entfernen? Die Beiträge bleiben.`,
  ban: "Ausschließen",
  banQuestion: (name) =>
    `${name} ausschließen? Die Person verlässt die Gruppe, und ihre Beiträge sind nicht mehr angeheftet. Sie kann erst wieder beitreten oder mitmachen, wenn du das aufhebst.`,
  unban: "Aufheben",
  pin: "In der Gruppe anheften",
  unpin: "In der Gruppe lösen",
  pinned: "In der Gruppe angeheftet",
  important: {
    title: "Wichtiger Beitrag",
    list: (count) => `Wichtige Beiträge (${count})`,
    gotIt: "Verstanden",
    gotItHint: "Die Moderatoren sehen deine Bestätigung",
    confirmed: "Bestätigt",
    mark: "Als wichtig markieren",
    question:
      "Alle Mitglieder werden hier benachrichtigt. Push und E-Mail erhalten sie nur, soweit ihre Einstellungen es erlauben; E-Mail ist meist ausgeschaltet. Der Beitrag wird angeheftet und bleibt für jedes Mitglied oben, bis es „Verstanden“ drückt. Du siehst, wer das noch nicht getan hat.",
    notify: "Alle benachrichtigen",
    marked: "Als wichtig markiert",
    unmark: "Nicht mehr als wichtig markieren",
    unmarked: "Nicht mehr wichtig. Der Beitrag bleibt angeheftet.",
    waiting: "Noch nicht bestätigt",
    waitingCount: (waiting, asked) => `Noch nicht bestätigt: ${waiting} von ${asked}`,
    everyone: "Alle haben bestätigt",
    more: "Mehr anzeigen"
  },
  removePost: "Aus der Gruppe löschen",
  reportAbout: (name) => `Meldung über ${name}`,
  reportsHint: "Die Moderatoren des Servers erhalten diese Meldungen auch. Du siehst nicht, von wem sie kommen.",
  postsGone: "Die gemeldeten Beiträge sind gelöscht.",
  resolve: "Als erledigt markieren",
  delete: "Gruppe löschen",
  deleteQuestion: (name) =>
    `${name} mit den Beiträgen aller Mitglieder löschen? Das lässt sich nicht rückgängig machen.`,
  typeName: (name) => `Gib zur Bestätigung den Namen der Gruppe ein: ${name}`,

  staffHint: "Alle Gruppen, und wer welche erstellen darf",
  whoCreates: "Wer Gruppen erstellen darf",
  creators: {
    member: "Alle",
    moderator: "Ab Moderator",
    admin: "Admins und Serverinhaber",
    owner: "Nur Serverinhaber"
  },
  read: "Beiträge lesen",
  readingIsLogged: "Diese Gruppe ist privat. Das Moderationsprotokoll hält fest, dass du sie liest.",
  actingIsLogged:
    "Du bist als Team des Servers hier. Das Moderationsprotokoll hält deine Änderungen fest, und was du in einer privaten Gruppe liest.",
  invitedTo: "Neue Mitglieder treten diesen Gruppen bei"
}
