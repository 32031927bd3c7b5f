/** Texts about the staff, and links for new members. */
export const setup = {
  completeProfile: "添加你的名字和头像",
  invite: "邀请成员",
  membersOnly: "此服务器仅限成员访问",
  administration: "管理",
  notForRole: "你的角色无法查看此页面",
  roles: { owner: "站长", admin: "管理员", moderator: "版主" }
}
