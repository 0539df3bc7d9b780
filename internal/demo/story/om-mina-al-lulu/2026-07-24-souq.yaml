amend: souq-data
reason:
  ar: يريد التجار معرفة عدد الزوار العائدين.
  en: Traders want to know how many visitors return.
set:
  keeps[معرّفات الهواتف]: 90 days
