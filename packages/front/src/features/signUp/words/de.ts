import type { SignUpWords } from "./en.ts"

export const de: SignUpWords = {
  invited: "Du wurdest eingeladen.",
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
  ready: "Dein Konto ist bereit",
  changed: "Deine E-Mail-Adresse wurde geändert",
  taken: "Ein anderes Konto verwendet diese Adresse",
  expiredHint: "Er wurde schon benutzt oder ist älter als ein Tag. Melde dich an, um fortzufahren.",
  greeting: (username) => `Hallo ${username},`,
  mails: {
    "confirm-address": (server) => [
      `Bestätige deine Adresse für ${server}`,
      `diese Adresse wurde für dein Konto auf ${server} angegeben. Wenn du das nicht warst, ignoriere diese E-Mail. Um sie zu bestätigen, öffne diesen Link innerhalb eines Tages:`
    ],
    "address-changes": (server) => [
      `Deine Adresse für ${server} wird geändert`,
      `jemand hat für dein Konto auf ${server} eine neue E-Mail-Adresse angegeben. Wenn du das nicht warst, ändere jetzt dein Passwort und schreibe an:`
    ],
    approved: (server) => [
      `Willkommen bei ${server}`,
      `dein Konto auf ${server} wurde freigegeben. Du kannst dich jetzt anmelden:`
    ],
    rejected: (server) => [
      `Deine Anfrage bei ${server}`,
      `die Moderation von ${server} hat deine Anfrage abgelehnt, und dein Konto wird gelöscht. Bei Fragen schreibe an:`
    ],
    "applications-wait": (server) => [
      `Jemand möchte ${server} beitreten`,
      `ein neues Konto auf ${server} wartet auf Freigabe. Die nächste E-Mail kommt erst, wenn die Warteschlange leer war.`
    ]
  }
}
