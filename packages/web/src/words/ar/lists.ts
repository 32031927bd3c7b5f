/** Texts about lists and followed hashtags. */
import type { AreaTexts } from "../en.ts"
import { counted, isolated } from "../Grammar.ts"

export const lists: AreaTexts["lists"] = {
  hint: "القائمة خط زمني مستقل، لأشخاص من اختيارك.",
  empty: "لا توجد قوائم بعد",
  create: "قائمة جديدة",
  name: "الاسم",
  namePlaceholder: "أصدقاء، أخبار، طيور…",
  edit: "تعديل القائمة",
  settings: "الإعدادات",
  members: "الأشخاص",
  memberCount: counted("ar", {
    zero: "لا أحد",
    one: "شخص واحد",
    two: "شخصان",
    few: "# أشخاص",
    many: "# شخصًا",
    other: "# شخص"
  }),
  replies: "أي الردود تظهر؟",
  repliesPolicy: { list: "الردود على من في القائمة", followed: "الردود على متابعاتك", none: "لا شيء" },
  exclusive: "عدم إظهارهم في الرئيسية",
  exclusiveHint: "تظهر منشورات من في هذه القائمة هنا فقط.",
  remove: "حذف القائمة",
  removeSure: "ستُحذف القائمة. وتبقى متابعتك لمن فيها.",
  removed: (title) => `تم حذف ${isolated(title)}`,
  noPosts: "لا توجد منشورات بعد",
  noPostsHint: "تظهر هنا منشورات من في هذه القائمة.",
  noMembers: "لا أحد في هذه القائمة بعد",
  addPeople: "إضافة أشخاص",
  find: "البحث عن أشخاص لإضافتهم",
  add: "إضافة",
  takeOut: "إزالة",

  tags: "الوسوم المتابَعة",
  tagsHint: "تظهر المنشورات التي تحمل هذه الوسوم في الرئيسية.",
  tagsEmpty: "لا توجد وسوم متابَعة بعد",
  tagsEmptyHint: "زر «متابعة» في صفحة أي وسم يُظهر منشوراته في الرئيسية.",
  explore: "استكشاف"
}
