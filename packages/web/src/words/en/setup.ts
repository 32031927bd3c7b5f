/** Texts about the staff, and links for new members. */
export const setup = {
  completeProfile: "Add your name and a picture",
  invite: "Invite people",
  membersOnly: "This server is for members only",
  administration: "Administration",
  notForRole: "Your role does not allow this page",
  roles: { owner: "Owner", admin: "Admin", moderator: "Moderator" }
}
