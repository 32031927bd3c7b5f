/** Texts about setting up a server, and a new member's first steps. */
export const setup = {
  firstSteps: {
    title: "Willkommen",
    later: "Name und Bild hinzufügen",
    skip: "Überspringen",
    step: (number: number, count: number) => `Schritt ${number} von ${count}`,
    next: "Weiter",
    done: "Fertig",
    name: "Wie möchtest du genannt werden?",
    nameHint: (username: string) =>
      `Dein Name steht neben deinem Benutzernamen ${username}. Du kannst ihn in den Einstellungen ändern.`,
    picture: "Füge ein Bild hinzu",
    pictureHint: "So erkennen dich andere leichter. Es muss kein Foto von dir sein.",
    people: "Folge ein paar Leuten",
    peopleHint: "Ihre Beiträge erscheinen in deiner Timeline.",
    alone: "Noch ist sonst niemand hier",
    aloneHint: "Lade deine Freunde ein, und schreib den ersten Beitrag.",
    invite: "Leute einladen"
  },
  membersOnly: "Dieser Server ist nur für Mitglieder",
  administration: "Verwaltung",
  notForRole: "Deine Rolle erlaubt diese Seite nicht",
  roles: { owner: "Inhaber", admin: "Admin", moderator: "Moderator" }
}
