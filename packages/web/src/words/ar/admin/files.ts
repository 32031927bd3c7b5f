/** Texts of the owner's choice of files. */
export const files = {
  title: "الملفات",
  hint: "يمكن للأعضاء إرفاق أربعة ملفات كحد أقصى بالمنشور أو الرسالة. لا تُفحص الملفات بحثًا عن الفيروسات.",
  kinds: "الأنواع المسموح بها",
  pdf: "مستندات PDF",
  office: "المستندات المكتبية (Word وExcel وPowerPoint وOpenDocument وRTF)",
  text: "النصوص (مثل TXT وCSV وMarkdown)",
  zip: "أرشيفات ZIP أيًّا كان محتواها",
  megabytes: "الحد الأقصى للحجم بالميغابايت",
  megabytesHint: (max: number): string => `حتى ${max}. يحدد متغير البيئة MEDIA_MAX_BYTES هذا الحد.`
}
