/** Texts about the staff, and links for new members. */

export const setup = {
  completeProfile: "أضف اسمك وصورتك",
  invite: "ادعُ أشخاصًا",
  membersOnly: "هذا الخادم للأعضاء فقط",
  administration: "الإدارة",
  notForRole: "دورك لا يسمح بعرض هذه الصفحة",
  roles: { owner: "المالك", admin: "مدير", moderator: "مشرف" }
}
