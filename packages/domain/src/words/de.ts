/** The texts of the server's pages, mails and push messages in German. */
import type { Texts } from "./en.ts"
import { problems } from "./problems/de.ts"

export const signUpModes = {
  question: "Wer darf ein Konto erstellen?",
  names: {
    open: "Offen",
    approval: "Nach Freigabe",
    invitation: "Auf Einladung",
    closed: "Geschlossen"
  },
  hints: {
    open: "Alle können sich registrieren.",
    approval: "Die Moderation prüft jede Anfrage. Eingeladene müssen nicht warten.",
    invitation: "Nur Leute mit einem Einladungslink.",
    closed: "Niemand, auch nicht mit Einladung."
  },
  limited: "Die Umgebungsvariable REGISTRATIONS_OPEN schließt die ersten beiden aus."
}

export const readers = {
  question: "Wer kann diesen Server lesen?",
  names: { members: "Nur Mitglieder", everybody: "Alle" },
  hints: {
    members: "Ohne Anmeldung ist nichts lesbar. Eine offene Registrierung wechselt dann zu „Nach Freigabe“.",
    everybody: "Öffentliche Beiträge und Profile sind für das ganze Internet und für Suchmaschinen sichtbar."
  }
}

/** The web app shows these too. As an export of their own, they are all that its bundle takes from this file. */
export const sanctions: Texts["sanctions"] = {
  kinds: {
    none: { title: "Verwarnung", effect: "Das Konto funktioniert wie bisher.", lifted: "Verwarnung zurückgenommen" },
    sensitive: {
      title: "Medien als heikel markiert",
      effect: "Bilder und Videos des Kontos stehen hinter einer Warnung.",
      lifted: "Medien nicht mehr als heikel markiert"
    },
    silence: {
      title: "Konto eingeschränkt",
      effect:
        "Nur Follower sehen die Beiträge des Kontos in Timelines, Threads und der Suche. Neues Folgen muss bestätigt werden.",
      lifted: "Einschränkung aufgehoben"
    },
    disable: {
      title: "Konto eingefroren",
      effect: "Das Konto kann nicht benutzt werden. Profil und Beiträge bleiben sichtbar.",
      lifted: "Konto nicht mehr eingefroren"
    },
    suspend: {
      title: "Konto gesperrt",
      effect: "Das Konto kann nicht benutzt werden, Profil und Beiträge sind verborgen.",
      lifted: "Sperre aufgehoben"
    },
    delete_statuses: {
      title: "Beitrag gelöscht",
      effect: "Die Moderation hat einen Beitrag des Kontos gelöscht.",
      lifted: "Dein Beitrag wurde zu Unrecht gelöscht"
    }
  },
  roles: {
    none: "Du gehörst nicht mehr zum Team",
    moderator: "Du bist jetzt Moderator",
    admin: "Du bist jetzt Admin",
    owner: "Du bist jetzt Inhaber dieses Servers"
  },
  groupDeleted: (name: string) => `Deine Gruppe ${name} wurde gelöscht`,
  renamed: (name: string) => `Dein Benutzername ist jetzt ${name}. Melde dich künftig damit an`,
  broughtBack: (day: string) =>
    `Dein Konto wurde aus einer Sicherung vom ${day} zurückgeholt. Prüfe dein Passwort, deine Blockierungen und deine Follower`,
  appeals: {
    pending: "Der Einspruch wartet auf eine Entscheidung",
    approved: "Dem Einspruch wurde stattgegeben",
    rejected: "Der Einspruch wurde abgelehnt"
  },
  title: "Kontostatus",
  none: "Keine Verwarnungen oder Sanktionen",
  until: (time) => `Bis ${time}`,
  forGood: "Unbefristet",
  ended: "Beendet",
  lifted: "Aufgehoben",
  rules: "Verletzte Regeln:",
  postOf: (time: string) => `Beitrag vom ${time}`,
  postDeleted: "Gelöscht",
  attachments: (count: string) => `Anhänge: ${count}`,
  appealLabel: "Warum sollte das aufgehoben werden? Du kannst einmal Einspruch einlegen.",
  appeal: "Einspruch senden"
}

export const de: Texts = {
  logIn: "Anmelden",
  logInTo: (server) => `Bei ${server} anmelden`,
  name: "Benutzername oder E-Mail-Adresse",
  password: "Passwort",
  newHere: "Neu hier?",
  backTo: (server) => `Zurück zu ${server}`,
  wrongPassword: "Der Benutzername oder das Passwort ist falsch.",
  tooManyGuesses:
    "Zu viele falsche Passwörter. Versuche es später, oder mit einem Gerät oder Netz, mit dem du schon angemeldet warst.",
  outdated: "Die Seite war zu lange offen. Versuche es noch einmal.",
  failed: () => "Das geht gerade nicht. Versuche es später noch einmal.",
  refusals: {
    tooMany: "Aus deinem Netz kamen zu viele Anfragen.",
    invitationPasses: "Mit einem Einladungslink des Teams kannst du dich sofort registrieren.",
    busy: "Der Server ist gerade ausgelastet oder nicht erreichbar.",
    retry: (when) => `Du kannst es ${when} noch einmal versuchen.`,
    reload: "Lade dann diese Seite neu, um das Formular noch einmal zu senden.",
    tooLarge: "Das Formular war zu groß. Geh zurück und kürze deine Eingaben.",
    damaged: "Das Formular ist nicht vollständig angekommen. Geh zurück und sende es noch einmal.",
    staffOnly: "Auf diesem Server kann sich nur das Team anmelden.",
    noAccess: "Dein Netz hat keinen Zugang zu diesem Server. Nimm ein anderes, oder frag die Leute, die ihn betreiben."
  },
  unreachable: {
    other:
      "Ein Teil dieses Servers, der dafür nötig ist, ist gerade nicht erreichbar. Versuche es in ein paar Minuten noch einmal.",
    noAccount:
      "Ein Teil dieses Servers, der deine Registrierung prüfen muss, ist gerade nicht erreichbar. Es wurde kein Konto angelegt. Versuche es in ein paar Minuten noch einmal.",
    maybeAccount:
      "Ein Teil dieses Servers hat während deiner Registrierung nicht mehr geantwortet. Dein Konto gibt es vielleicht schon: Versuche in ein paar Minuten zuerst, dich anzumelden."
  },

  signUp: "Konto erstellen",
  join: (server) => `Bei ${server} mitmachen`,
  username: "Benutzername",
  usernameHint: "Buchstaben, Ziffern und Unterstriche. Du kannst ihn später nicht ändern.",
  email: "E-Mail-Adresse",
  passwordHint: (min) =>
    `Mindestens ${min} Zeichen. Ein paar zufällige Wörter sind leicht zu merken und schwer zu erraten.`,
  agreement: "Ich werde andere mit Respekt behandeln",
  create: "Konto erstellen",
  haveAccount: "Du hast schon ein Konto?",
  closed: (server) => `${server} nimmt keine neuen Konten an`,
  closedHint: "Zurzeit kann nur das Team dieses Servers Konten erstellen.",

  blank: "Dieses Feld darf nicht leer sein.",
  taken: "Das ist schon vergeben.",
  reserved: "Dieser Name ist reserviert.",
  notAccepted: "Dem musst du zustimmen.",
  tooShort: (min) => `Verwende mindestens ${min} Zeichen.`,
  tooLong: (max) => `Verwende höchstens ${max} Zeichen.`,
  badUsername: "Verwende nur die Buchstaben a bis z, Ziffern und Unterstriche.",
  badEmail: "Das ist keine gültige E-Mail-Adresse.",
  badPassword: "Dieses Passwort ist leicht zu erraten: Es ist verbreitet oder kaum mehr als ein Name.",

  forgot: "Passwort vergessen?",
  askOperators: (server) =>
    `Das Team von ${server} kann dir einen Link für ein neues geben. Schreib ihm und nenne deinen Benutzernamen:`,
  forgotHint: "Wir schicken dir einen Link, mit dem du ein neues wählst.",
  sendLink: "Link senden",
  tooManyMails:
    "Wir haben schon mehrere E-Mails geschickt. Sieh im Spam-Ordner nach, oder versuche es in einer Stunde.",
  sent: "Sieh in dein Postfach",
  sentHint:
    "Wenn es hier ein Konto mit diesem Namen oder dieser Adresse gibt, ist ein Link per E-Mail unterwegs. Er gilt eine Stunde.",
  nothingThere: "Nach ein paar Minuten noch nichts da? Sieh im Spam-Ordner nach.",
  tryAnother: "Andere Adresse versuchen",
  reset: "Wähle ein neues Passwort",
  resetHint: (account) => `Für dein Konto ${account}. Alle Apps und Browser, die es nutzen, werden abgemeldet.`,
  newPassword: "Neues Passwort",
  save: "Speichern",
  expired: "Dieser Link gilt nicht mehr",
  expiredHint: "Jeder Link gilt einmal, und nur eine Stunde lang.",
  askAgain: "Neuen Link anfordern",
  saved: "Dein neues Passwort ist gespeichert",
  savedHint: "Du kannst dich jetzt in deiner App damit anmelden.",

  consent: {
    asks: (app) => `${app} möchte dein Konto nutzen.`,
    question: (app) => `Darf ${app} dein Konto nutzen?`,
    unnamed: "Eine App ohne Namen",
    loggedInAs: (account) => `Du bist als ${account} angemeldet.`,
    otherAccount: "Anderes Konto verwenden",
    goesTo: (place) => `Zugriff erhält: ${place}.`,
    website: (host) => `die Website ${host}`,
    app: (scheme) => `die App auf diesem Gerät, die Links mit ${scheme} öffnet`,
    program: (computer) => `ein Programm auf ${computer}`,
    thisComputer: "diesem Computer",
    person: (you) => `${you}, als Code zum Kopieren`,
    you: "du",
    cautions: {
      website: "Apps wählen ihren Namen selbst. Fahr nur fort, wenn du diese Adresse kennst und ihr vertraust.",
      app:
        "Apps wählen ihren Namen selbst. Fahr nur fort, wenn du das gerade in einer App begonnen hast, der du vertraust.",
      computer:
        "Apps wählen ihren Namen selbst. Fahr nur fort, wenn du das gerade in einem Programm begonnen hast, dem du vertraust.",
      person:
        "Wer den Code hat, kann dein Konto nutzen. Gib ihn nur in eine App ein, der du vertraust, und schick ihn niemandem."
    },
    able: "Die App darf dann:",
    scopes: {
      "profile": "Deinen Namen und dein Bild sehen",
      "read": "Alles sehen, was du sehen kannst",
      "write": "In deinem Namen schreiben, ändern und löschen",
      "follow": "Ändern, wem du folgst und wen du blockierst oder stummschaltest",
      "push": "Deine Benachrichtigungen empfangen",
      "admin:read": "Sehen, was die Moderation sieht",
      "admin:write": "Moderieren"
    },
    see: (what) => `Lesen: ${what}`,
    change: (what) => `Ändern: ${what}`,
    moderation: (what) => `Moderation – ${what}`,
    allow: "Erlauben",
    deny: "Ablehnen",
    code: "Autorisierungscode",
    copyCode: (app) => `Kopiere diesen Code in ${app}`,
    codeHint: "Er gilt einmal und nur wenige Minuten. Gib ihn niemandem weiter.",
    denied: "Abgelehnt",
    deniedHint: (app) => `${app} hat keinen Zugriff auf dein Konto erhalten. Du kannst diese Seite schließen.`,
    stale: "Diese Seite ist abgelaufen",
    startAgain: "Neu beginnen",
    staleHint: "Wenn du wieder hier landest, sind in diesem Browser vielleicht Cookies ausgeschaltet.",
    refused: "Diese Anfrage ist ungültig",
    refusedHint: "Die App, die dich hierher geschickt hat, hat einen Fehler gemacht. Beginne dort noch einmal.",
    goBack: "Zurück",
    goBackTo: (place) => `(${place})`
  },

  steps: {
    secondStep: "Bestätige, dass du es bist",
    code: "Code",
    codeHint: "Die sechs Ziffern aus deiner Authenticator-App oder ein Wiederherstellungscode.",
    recoveryCode: "Wiederherstellungscode",
    recoveryHint: "Falls du deinen Passkey nicht dabeihast. Jeder Code gilt einmal.",
    wrongCode: "Dieser Code ist falsch oder wurde schon benutzt.",
    tooManyCodes:
      "Zu viele falsche Codes. Versuche es später noch einmal, oder nimm einen Passkey oder Wiederherstellungscode.",
    lostAll: (server) => `Alles verloren? Die Betreiber von ${server} können es zurücksetzen.`,
    withPasskey: "Mit Passkey anmelden",
    usePasskey: "Passkey verwenden",
    noPasskey: "Es wurde kein Passkey verwendet. Versuche es noch einmal.",
    wrongPasskey: "Dieser Passkey gilt hier nicht.",
    passkeysUnsupported: "Passkeys brauchen einen Browser, der sie unterstützt, und JavaScript.",
    withProvider: (provider) => `Mit ${provider} anmelden`,
    isNew: (provider) => `${provider} hat bestätigt, wer du bist. Wähle den Namen, den andere hier sehen.`,
    linkInstead: (provider) => `Melde dich mit dem Passwort an und verknüpfe ${provider} in den Einstellungen.`,
    addressRefused: (address, problem) => `Deine Adresse ${address} kann nicht verwendet werden. ${problem}`,
    linkedToOther: (provider) => `Dieses Konto bei ${provider} ist hier schon mit einem anderen Konto verknüpft.`,
    notYours: (provider) => `Dieses Konto bei ${provider} ist nicht mit deinem Konto hier verknüpft.`,
    cancelled: (provider) =>
      `Die Anmeldung bei ${provider} wurde abgebrochen, oder ${provider} gibt dir keinen Zugang. Versuche es noch einmal oder frage die Leute, die dein ${provider}-Konto verwalten.`,
    providerFailed: (provider) =>
      `${provider} hat nicht geantwortet oder diesen Server nicht akzeptiert. Versuche es in ein paar Minuten noch einmal. Wenn es so bleibt, sag den Leuten Bescheid, die diesen Server betreiben: Der Grund steht in ihrem Protokoll.`,
    notAskedAgain: (provider) =>
      `${provider} hat dich nicht neu anmelden lassen. Melde dich bei ${provider} ab und versuche es dann noch einmal.`,
    useOtherIdentity: (provider) => `Melde dich bei ${provider} ab und versuche es mit einem anderen Konto.`,
    withoutPassword: (link) => `Hat das Konto kein Passwort, wähle zuerst „${link}“ auf der Anmeldeseite.`,
    addressTaken: (address, provider) =>
      `Deine Adresse ${address} kann kein neues Konto bekommen, weil hier schon eines sie hat. Melde dich mit dessen Passwort an und verknüpfe dann ${provider} in den Einstellungen.`,
    askStaff: (contact) => `Hilfe bekommst du bei ${contact}.`,
    mayNotJoin: "Du kannst hier kein Konto erstellen.",
    noProvider:
      "Dieser Server hat kein Single Sign-on. Melde dich mit deinem Passwort an oder wähle eines über den Link auf der Anmeldeseite.",
    tryAgain: "Noch einmal versuchen",
    stopped: "Das hat nicht geklappt",
    expired: "Diese Anmeldung ist abgelaufen oder begann in einem anderen Browser. Fang noch einmal an."
  },

  requiredSignOn: {
    refused: "Dieser Server verlangt Single Sign-on. Melde dich über seinen Anbieter an.",
    linkFirst:
      "Dieser Server verlangt Single Sign-on. Verknüpfe zuerst dein Konto. Bei der nächsten Anmeldung wirst du dazu aufgefordert.",
    notLinked: (provider) => `Du hast hier ein Konto, das noch nicht mit ${provider} verknüpft ist?`,
    openFold: (fold) => `Um dein Konto zu verknüpfen, öffne auf der Anmeldeseite „${fold}“`,
    onceMore: "Melde dich ein letztes Mal wie bisher an. Danach verknüpfst du dein Konto.",
    link: (provider) => `${provider} verknüpfen`,
    linkMeaning: (provider, account) =>
      `Dieser Server verlangt jetzt ${provider}. Melde dich dort an, um es mit deinem Konto ${account} zu verknüpfen. Danach meldest du dich nur noch so an.`,
    signUp: (provider) => `Du bekommst hier ein Konto, indem du dich mit ${provider} anmeldest.`,
    noNewPassword: (provider) =>
      `Wenn dein Konto mit ${provider} verknüpft ist, melde dich dort an: Du bekommst keine E-Mail.`
  },

  joining: {
    invited: "Du wurdest eingeladen.",
    invitedBy: (name) => `${name} hat dich eingeladen.`,
    willJoin: (groups) => `Du wirst Mitglied von ${groups}.`,
    yourName: (name) => `Dein Profil zeigt den Namen ${name}. Du kannst ihn später ändern.`,
    logInToJoin: "Melde dich an, um beizutreten",
    noAccountsByLink:
      "Mit diesem Link kann man kein Konto erstellen. Wenn du keines hast, frag die Leute, die diesen Server betreiben.",
    followInviter: (name) => `${name} folgen`,
    byApproval: "Die Moderation prüft jedes neue Konto, bevor es nutzbar ist.",
    reason: "Warum möchtest du beitreten?",
    rules: "Regeln",
    terms: "Nutzungsbedingungen",
    privacy: "Datenschutzerklärung",
    agreement: "Ich habe das gelesen und stimme zu",
    byInvitation: "Du brauchst eine Einladung",
    badInvitation: "Diese Einladung gilt nicht mehr",
    askForInvitation: "Bitte ein Mitglied oder die Betreiber dieses Servers um einen Einladungslink.",
    blockedNetwork: "Aus diesem Netzwerk ist keine Registrierung möglich",
    blockedNetworkHint: "Die Betreiber dieses Servers haben es gesperrt.",
    blockedEmail: "Diese Adresse kann hier nicht verwendet werden.",
    sentTo: (email) => `Wir haben einen Link an ${email} geschickt. Öffne ihn, um deine Adresse zu bestätigen.`,
    sendAgain: "Link erneut senden",
    confirm: "Bestätige deine E-Mail-Adresse",
    confirmButton: "Bestätigen",
    pending: "Dein Konto wartet auf Freigabe",
    pendingHint: "Du kannst dich anmelden, sobald die Moderation es freigegeben hat. Versuche es später wieder.",
    pendingMailHint: "Wir schicken dir eine E-Mail, sobald die Moderation entschieden hat.",
    proceed: "Weiter",
    ready: "Dein Konto ist bereit",
    changed: "Deine E-Mail-Adresse wurde geändert",
    taken: "Ein anderes Konto verwendet diese Adresse",
    expiredHint: "Er wurde schon benutzt oder ist älter als ein Tag. Melde dich an, um fortzufahren."
  },

  setup: {
    title: "Richte deinen Server ein",
    intro: "Danach gehört er dir. Seine Angaben kannst du später in den Einstellungen ändern.",
    account: "Dein Konto",
    useAccount: "Ein bestehendes Konto verwenden",
    createAccount: "Ein neues Konto erstellen",
    server: "Dein Server",
    labels: { title: "Servername", description: "Beschreibung", contactEmail: "Kontakt-E-Mail" },
    hints: {
      title: "Er steht auf jeder Seite und in Apps.",
      description: "Ein oder zwei Sätze. Besucher und Apps sehen sie.",
      contactEmail: "Alle können diese E-Mail-Adresse sehen."
    },
    fixed: (variable) => `Die Umgebungsvariable ${variable} legt das fest.`,
    finish: "Einrichtung abschließen",
    chooseReaders: "Wähle, wer diesen Server lesen kann.",
    chooseMode: "Wähle, wer ein Konto erstellen darf.",
    busy: "Gerade läuft eine andere Einrichtung. Versuch es gleich noch einmal.",
    elsewhere: "Dieses Konto gehört zu einem anderen Rechenzentrum. Führe dort „rookery accounts role NAME owner“ aus.",
    expiredHint:
      "Ein Einrichtungslink gilt einmal und 24 Stunden lang. Solange der Server niemandem gehört, zeigt er beim Start einen neuen.",
    done: "Dein Server ist bereit",
    doneHint: "Melde dich mit einer beliebigen Mastodon-App unter dieser Adresse an:"
  },

  documents: {
    privacy: "Datenschutzerklärung",
    terms: "Nutzungsbedingungen",
    from: (date) => `Gültig ab ${date}`,
    versions: "Alle Fassungen",
    missing: "Dieser Server hat kein solches Dokument veröffentlicht."
  },

  sanctions,
  signUpModes,
  readers,

  accountStatus: {
    logOut: "Abmelden",
    logInFirst: "Melde dich in diesem Browser mit deiner App an und öffne dann diese Seite noch einmal.",
    mailIntro: (name) => `Die Moderation hat eine Entscheidung über dein Konto @${name} getroffen.`,
    mailIntroOfGroup: (name) => `Die Moderation hat eine Entscheidung über deine Gruppe @${name} getroffen.`,
    othersApply: "Andere Sanktionen gelten weiter.",
    postStaysDeleted: "Der Beitrag lässt sich nicht wiederherstellen, aber du kannst ihn erneut veröffentlichen.",
    appealWaits: (name) =>
      `@${name} hat Einspruch gegen eine Entscheidung eingelegt. Solange er wartet, kommt einen Tag lang keine E-Mail zu weiteren Einsprüchen.`,
    mailLink: "Einzelheiten und Einspruch:"
  },

  push: {
    favourite: (name) => `${name} gefällt dein Beitrag`,
    important: (name) => `Wichtiger Beitrag von ${name}`,
    reaction: (name, emoji) => `${name} hat mit ${emoji} auf deinen Beitrag reagiert`,
    reblog: (name) => `${name} hat deinen Beitrag geteilt`,
    follow: (name) => `${name} folgt dir jetzt`,
    follow_request: (name) => `${name} möchte dir folgen`,
    mention: (name) => `${name} hat dich erwähnt`,
    reply: (name) => `${name} hat dir geantwortet`,
    update: (name) => `${name} hat einen Beitrag bearbeitet, den du geteilt hast`,
    status: (name) => `${name} hat etwas gepostet`,
    poll: "Eine Umfrage ist beendet",
    "admin.report": "Neue Meldung",
    "admin.appeal": "Neuer Einspruch",
    "admin.sign_up": (name) => `${name} hat sich registriert`,
    moderation_warning: "Eine Nachricht der Moderation",
    quote: (name) => `${name} hat deinen Beitrag zitiert`,
    quoted_update: (name) => `${name} hat einen Beitrag bearbeitet, den du zitiert hast`,
    "group.invitation": (name, group) => `${name} hat dich in ${group} eingeladen`,
    "group.request": (name, group) => `${name} möchte ${group} beitreten`,
    "group.approval": (name) => `Du wurdest in ${name} aufgenommen`,
    "group.owner": (name) => `Du bist jetzt Inhaber von ${name}`,
    "group.moderator": (name) => `Du moderierst jetzt ${name}`,
    "group.removal": (name) => `Du wurdest aus ${name} entfernt`,
    "group.post_removal": (name) => `Die Moderation hat deinen Beitrag in ${name} gelöscht`,
    "report.decision": "Die Moderation hat über deine Meldung entschieden",
    "review.pending": "Dein Beitrag wartet auf die Freigabe durch die Moderation",
    "review.approval": "Die Moderation hat deinen Beitrag freigegeben",
    "review.rejection": "Die Moderation hat deinen Beitrag abgelehnt",
    "scheduled_status.failure": "Dein Beitrag wurde nicht veröffentlicht",
    "app.message": (name) => `Mitteilung von ${name}`
  },

  activityMail: {
    unreadHeading: "Neu für dich",
    message: (name) => `${name} hat dir eine Nachricht geschickt`,
    andMore: (first, count) => `${first} – und ${count} mehr`,
    more: (count) => `Und ${count} mehr.`,
    digestSubject: (server) => `Was du auf ${server} verpasst hast`,
    digestHeading: "Während du weg warst",
    unread: (count) => `Ungelesene Mitteilungen: ${count}`,
    filtered: (filter) => `Gefiltert: ${filter}`,
    warning: (text) => `Inhaltswarnung: ${text}`,
    attachments: (count) => `Anhänge: ${count}`,
    poll: "Umfrage",
    open: "Öffnen",
    quote: "Zitiert einen Beitrag",
    inGroup: (group) => `In ${group}`,
    seeAll: "Alles ansehen",
    why: (server, username) => `Diese E-Mail betrifft dein Konto ${username} auf ${server}.`,
    settings: "E-Mail-Einstellungen",
    unsubscribe: "Abbestellen",
    unsubscribed: "Abbestellt",
    confirm: {
      notifications: (username) =>
        `Keine E-Mails mehr über Erwähnungen, Nachrichten, Folgeanfragen und Gruppen für ${username}?`,
      digest: (username) => `Keine Zusammenfassung mehr für ${username}?`
    },
    ended: {
      notifications: (username) =>
        `${username} bekommt keine E-Mails mehr über Erwähnungen, Nachrichten, Folgeanfragen und Gruppen.`,
      digest: (username) => `${username} bekommt keine Zusammenfassungen mehr.`
    },
    badLink: "Dieser Link funktioniert nicht",
    badLinkHint: "Vielleicht ist er unvollständig. Du kannst E-Mails auch in deinen Einstellungen ausschalten."
  },

  demo: {
    sample: "Dies ist eine Demo. Alle Personen und Beiträge sind Beispieldaten.",
    member: "Als Mitglied ausprobieren",
    owner: "Als Eigentümer ausprobieren"
  },

  otherWays: {
    title: "Andere Wege in dein Konto",
    hint:
      "Diese funktionieren ohne das Passwort und werden deshalb beendet. Entferne den Haken bei allen, die du kennst und behalten willst.",
    end: (way) => `Beenden: ${way}`,
    sso: (name, date) => `Anmeldung mit ${name}, verknüpft am ${date}`,
    passkey: (name, date) => `Passkey „${name}“, hinzugefügt am ${date}`,
    totp: (date) => `Authenticator-App, hinzugefügt am ${date}`,
    recovery: (count) => `Wiederherstellungscodes: ${count}`,
    lastFactor:
      "Bleibt kein anderer zweiter Faktor übrig, dient ein beendeter Passkey weiter als zweiter Schritt nach deinem Passwort.",
    secondStep: "Nach dem Passwort wirst du nach einem davon gefragt:",
    notMine: (contact) =>
      `Du kannst sie in den Einstellungen entfernen. Wenn sie nicht von dir sind, schreibe an ${contact}.`,
    remain: "Diese funktionieren weiter ohne das Passwort. Du kannst sie in den Einstellungen entfernen."
  },

  leaving: {
    data: "Deine Daten",
    download: "Meine Daten herunterladen",
    tooManyLinks: "Du hast deine Daten zu oft angefordert. Versuche es morgen wieder.",
    remove: "Konto löschen",
    meaning:
      "Deine Beiträge, Bilder, Abos, „Gefällt mir“-Angaben und Nachrichten werden endgültig gelöscht, und Einsprüche enden. Weder mit deinem Namen noch mit deiner E-Mail-Adresse kann man sich hier wieder registrieren.",
    confirmWith: (provider) => `Mit ${provider} bestätigen`,
    needsPassword: "Dein Konto hat kein Passwort. Wähle zuerst eines:",
    unconfirmed: "Bestätige zuerst, dass du es bist.",
    wrongPassword: "Falsches Passwort.",
    confirm: "Endgültig löschen",
    done: "Dein Konto wurde gelöscht."
  },

  accessChanges: {
    "totp-added": "Eine Authenticator-App wurde hinzugefügt.",
    "totp-removed": "Die Authenticator-App wurde entfernt.",
    "passkey-added": "Ein Passkey wurde hinzugefügt.",
    "passkey-removed": "Ein Passkey wurde entfernt.",
    "passkey-limited": "Ein Passkey funktioniert jetzt nur noch zusammen mit dem Passwort.",
    "sso-added": "Eine Identität für Single Sign-on wurde verknüpft.",
    "sso-removed": "Die Verknüpfung für Single Sign-on wurde gelöst.",
    "recovery-codes-replaced": "Neue Wiederherstellungscodes wurden erstellt. Die früheren gelten nicht mehr.",
    "recovery-code-used": "Ein Wiederherstellungscode wurde zur Anmeldung benutzt.",
    renamed:
      "Die Leute, die den Server betreiben, haben deinen Benutzernamen in den oben genannten geändert. Melde dich damit an, oder mit deiner E-Mail-Adresse.",
    "factors-reset":
      "Die Leute, die den Server betreiben, haben deine Authenticator-App, Passkeys und Wiederherstellungscodes entfernt. Alle Apps und Browser wurden abgemeldet."
  },

  invitationMail: {
    subject: ({ server }) => `Deine Einladung zu ${server}`,
    body: ({ groups, inviter, link, server, username }, until) => `${username === "" ? "Hallo" : `Hallo ${username}`},

${inviter ? `${inviter} lädt dich zu ${server} ein.` : `du bist zu ${server} eingeladen.`}${
  groups ? ` Du wirst Mitglied von ${groups}.` : ""
}

Mit diesem Link erstellst du dein Konto:

${link}

Er ist nur für dich und gilt einmal, bis ${until}. Wenn du nicht mitmachen möchtest, ignoriere diese E-Mail.`
  },
  accessMail: {
    subject: ({ server }) => `Deine Anmeldung bei ${server} wurde geändert`,
    body: ({ link, server, username }, change) => `Hallo ${username},

die Wege zur Anmeldung in dein Konto auf ${server} haben sich geändert:

${change}

Wenn du das nicht erwartet hast, wähle jetzt ein neues Passwort. Dabei kannst du auch andere Zugänge beenden:

${link}`
  },

  testMail: {
    subject: (server) => `Test-E-Mail von ${server}`,
    body: (server) => `Das ist eine Test-E-Mail von ${server}. Der Mailserver funktioniert.`
  },

  problems,
  mails: {
    "provider-ended": {
      subject: ({ server }) => `Single Sign-on bei ${server} wurde geändert`,
      body: ({ link, server, username }) => `Hallo ${username},

${server} bietet das Single Sign-on nicht mehr an, mit dem dein Konto verknüpft ist. Wenn du weder Passwort noch Passkey hast, wähle hier ein Passwort:

${link}`
    },
    recovery: {
      subject: ({ server }) => `Neues Passwort für ${server}`,
      body: ({ link, server, username }) => `Hallo ${username},

jemand möchte ein neues Passwort für dein Konto auf ${server}. Wenn du das warst, öffne diesen Link:

${link}

Er funktioniert einmal, innerhalb der nächsten Stunde. Wenn du es nicht warst, musst du nichts tun: Dein Passwort bleibt, wie es ist.`
    },
    "staff-recovery": {
      subject: ({ server }) => `Wähle ein neues Passwort für ${server}`,
      body: ({ link, server, username }) => `Hallo ${username},

ein Admin von ${server} hat dir diesen Link schicken lassen, damit du ein neues Passwort wählen kannst:

${link}

Er gilt einmal, innerhalb der nächsten Stunde. Gib ihn nicht weiter, auch nicht an einen Admin: Er öffnet dein Konto. Wenn du ihn nicht brauchst, bleibt dein Passwort, wie es ist.`
    },
    "webhook-off": {
      subject: ({ server }) => `Ein Webhook von ${server} wurde ausgeschaltet`,
      body: ({ link, server, username }) => `Hallo ${username},

der Empfänger eines Webhooks von ${server} hat mit „410 Gone“ geantwortet, deshalb wurde der Webhook ausgeschaltet. Er bekommt keine Ereignisse, bis du ihn wieder einschaltest:

${link}`
    },
    "password-changed": {
      subject: ({ server }) => `Dein Passwort für ${server} wurde geändert`,
      body: ({ link, server, username }) => `Hallo ${username},

dein Konto auf ${server} hat ein neues Passwort. Andere Apps und Browser wurden abgemeldet.

Wenn du das nicht warst, wähle jetzt ein anderes Passwort:

${link}`
    },
    "confirm-address": {
      subject: ({ server }) => `Bestätige deine Adresse für ${server}`,
      body: ({ link, server, username }) => `Hallo ${username},

diese Adresse wurde für dein Konto auf ${server} angegeben. Wenn du das nicht warst, ignoriere diese E-Mail. Um sie zu bestätigen, öffne diesen Link innerhalb eines Tages:

${link}`
    },
    "address-changes": {
      subject: ({ server }) => `Deine Adresse für ${server} wird geändert`,
      body: ({ link, server, username }) => `Hallo ${username},

jemand hat für dein Konto auf ${server} eine neue E-Mail-Adresse angegeben. Wenn du das nicht warst, ändere jetzt dein Passwort und schreibe an:

${link}`
    },
    approved: {
      subject: ({ server }) => `Willkommen bei ${server}`,
      body: ({ link, server, username }) => `Hallo ${username},

dein Konto auf ${server} wurde freigegeben. Du kannst dich jetzt anmelden:

${link}`
    },
    rejected: {
      subject: ({ server }) => `Deine Anfrage bei ${server}`,
      body: ({ link, server, username }) => `Hallo ${username},

die Moderation von ${server} hat deine Anfrage abgelehnt, und dein Konto wird gelöscht. Bei Fragen schreibe an:

${link}`
    },
    "sign-up-surge": {
      subject: ({ server }) => `Ungewöhnlich viele Registrierungen auf ${server}`,
      body: ({ link, server, username }) => `Hallo ${username},

auf ${server} haben sich ungewöhnlich viele Leute registriert. Das kann Spam sein, daher brauchen weitere Registrierungen dieser Art einige Stunden lang eine Freigabe. Bitte prüfe die neuen Konten:

${link}`
    },
    "applications-wait": {
      subject: ({ server }) => `Jemand möchte ${server} beitreten`,
      body: ({ link, server, username }) => `Hallo ${username},

ein neues Konto auf ${server} wartet auf Freigabe. Die nächste E-Mail kommt erst, wenn die Warteschlange leer war.

${link}`
    }
  }
}
