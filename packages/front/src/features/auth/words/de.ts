import type { Words } from "./en.ts"

export const de: Words = {
  language: { code: "de", direction: "ltr" },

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
  }
}
