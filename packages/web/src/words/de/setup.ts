/** Texts about the staff, and links for new members. */
export const setup = {
  completeProfile: "Name und Bild hinzufügen",
  invite: "Leute einladen",
  membersOnly: "Dieser Server ist nur für Mitglieder",
  administration: "Verwaltung",
  notForRole: "Deine Rolle erlaubt diese Seite nicht",
  roles: { owner: "Inhaber", admin: "Admin", moderator: "Moderator" }
}
