/** Texts about who may join: invitations, approval, addresses and blocks. */
import { signUpModes } from "@rookery/domain/internal/words/de"

export const signUp = {
  expiresAfter: "Läuft ab nach",
  never: "Nie",
  until: (time: string) => `Bis ${time}`,
  mode: {
    title: "Registrierung",
    hint: "Wer beitreten und wer einladen darf",
    ...signUpModes,
    inviters: "Wer einladen darf",
    roles: {
      member: "Alle Mitglieder",
      moderator: "Ab Moderation",
      admin: "Admins und Inhaber",
      owner: "Nur Inhaber"
    },
    confirm: "E-Mail-Adressen bestätigen",
    confirmHint: "Neue Konten und Adressen gelten erst, wenn der Link in einer E-Mail geöffnet wurde.",
    noMail: "Das wirkt erst, wenn du unter E-Mail einen Mailserver einrichtest."
  },
  invitations: {
    one: "Einladung",
    title: "Einladungen",
    hint: "Lade Leute mit einem Link ein",
    intro: "Alle, die den Link haben, können sich damit registrieren.",
    note: "Notiz",
    maxUses: "Anzahl der Nutzungen (leer für unbegrenzt)",
    create: "Link erstellen",
    copy: "Link kopieren",
    revoke: "Widerrufen",
    uses: (count: string) => `Nutzungen: ${count}`,
    states: {
      expired: "Abgelaufen",
      revoked: "Widerrufen",
      suspended: "Das einladende Konto ist gesperrt",
      used_up: "Aufgebraucht"
    },
    empty: "Noch keine Einladungen",
    closed: "Die Registrierung ist geschlossen, auch für Einladungen.",
    notAllowed: "Mit deiner Rolle kannst du auf diesem Server niemanden einladen."
  },
  applications: {
    title: "Beitrittsanfragen",
    hint: "Neue Konten, die auf Freigabe warten",
    empty: "Niemand wartet",
    unconfirmed: "Noch nicht bestätigt",
    approve: "Freigeben",
    reject: "Ablehnen",
    question: (username: string) => `${username} ablehnen? Das Konto wird gelöscht.`
  },
  blocks: {
    title: "Registrierungssperren",
    hint: "E-Mail-Domains, Adressen und Netzwerke",
    kinds: {
      domains: "E-Mail-Domains",
      addresses: "Adressen",
      networks: "Netzwerke"
    },
    hints: {
      domains: "Gilt auch für Subdomains. Bestehende Konten bleiben.",
      addresses: "Gilt auch für Varianten mit Punkten oder +Zusatz. Gespeichert wird nur ein Hash.",
      networks: "„Kein Zugriff“ sperrt auch Mitglieder aus, die dieses Netzwerk nutzen."
    },
    domain: "Domain",
    network: "IP-Adresse oder Bereich",
    severity: "Wirkung",
    severities: {
      sign_up_requires_approval: "Freigabe verlangen",
      sign_up_block: "Keine Registrierung",
      no_access: "Kein Zugriff"
    },
    add: "Sperren",
    remove: "Entsperren",
    test: "Ist sie gesperrt?",
    isBlocked: "Diese Adresse ist gesperrt",
    isNotBlocked: "Diese Adresse steht nicht in der Liste",
    match: "Die geprüfte Adresse",
    refused: (count: number) => `In den letzten 7 Tagen abgewiesen: ${count}`,
    empty: "Nichts ist gesperrt"
  },
  email: {
    title: "E-Mail-Adresse",
    next: "Neue Adresse",
    password: "Passwort zur Bestätigung",
    change: "Adresse ändern",
    waiting: (email: string) => `Öffne den Link, den wir an ${email} geschickt haben, um die Änderung abzuschließen.`,
    cancel: "Alte Adresse behalten",
    invalid: "Gib eine gültige E-Mail-Adresse ein.",
    taken: "Ein anderes Konto verwendet diese Adresse.",
    blocked: "Diese Adresse kann hier nicht verwendet werden."
  }
}
