/** Texts about the staff, and links for new members. */
export const setup = {
  completeProfile: "Añade tu nombre y una foto",
  invite: "Invita a gente",
  membersOnly: "Este servidor es solo para miembros",
  administration: "Administración",
  notForRole: "Tu rol no permite ver esta página",
  roles: { owner: "Propietario", admin: "Administrador", moderator: "Moderador" }
}
