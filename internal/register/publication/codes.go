package publication

import "strings"

// The lists below are frozen with the schema, so that all builds give the same results
// (I9). A library's lists change with its releases, and golang.org/x/text still accepts SU
// and YU and lacks recent currencies.

// countries are the codes of ISO 3166-1 alpha-2 as of 2026, and XK, by which
// Kosovo goes until it has one; each is followed by a space.
const countries = "" +
	"AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ " +
	"BL BM BN BO BQ BR BS BT BV BW BY BZ CA CC CD CF CG CH CI CK CL CM CN CO CR " +
	"CU CV CW CX CY CZ DE DJ DK DM DO DZ EC EE EG EH ER ES ET FI FJ FK FM FO FR " +
	"GA GB GD GE GF GG GH GI GL GM GN GP GQ GR GS GT GU GW GY HK HM HN HR HT HU " +
	"ID IE IL IM IN IO IQ IR IS IT JE JM JO JP KE KG KH KI KM KN KP KR KW KY KZ " +
	"LA LB LC LI LK LR LS LT LU LV LY MA MC MD ME MF MG MH MK ML MM MN MO MP MQ " +
	"MR MS MT MU MV MW MX MY MZ NA NC NE NF NG NI NL NO NP NR NU NZ OM PA PE PF " +
	"PG PH PK PL PM PN PR PS PT PW PY QA RE RO RS RU RW SA SB SC SD SE SG SH SI " +
	"SJ SK SL SM SN SO SR SS ST SV SX SY SZ TC TD TF TG TH TJ TK TL TM TN TO TR " +
	"TT TV TW TZ UA UG UM US UY UZ VA VC VE VG VI VN VU WF WS XK YE YT ZA ZM ZW "

// currencies are the codes of ISO 4217 that were in use in 2025 or 2026.
const currencies = "" +
	"AED AFN ALL AMD AOA ARS AUD AWG AZN BAM BBD BDT BGN BHD BIF BMD BND BOB BRL BSD " +
	"BTN BWP BYN BZD CAD CDF CHF CLP CNY COP CRC CUP CVE CZK DJF DKK DOP DZD EGP ERN " +
	"ETB EUR FJD FKP GBP GEL GHS GIP GMD GNF GTQ GYD HKD HNL HTG HUF IDR ILS INR IQD " +
	"IRR ISK JMD JOD JPY KES KGS KHR KMF KPW KRW KWD KYD KZT LAK LBP LKR LRD LSL LYD " +
	"MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MYR MZN NAD NGN NIO NOK NPR NZD " +
	"OMR PAB PEN PGK PHP PKR PLN PYG QAR RON RSD RUB RWF SAR SBD SCR SDG SEK SGD SHP " +
	"SLE SOS SRD SSP STN SVC SYP SZL THB TJS TMT TND TOP TRY TTD TWD TZS UAH UGX USD " +
	"UYU UZS VED VES VND VUV WST XAF XCD XCG XOF XPF YER ZAR ZMW ZWG "

// IsCountry reports whether s is an ISO 3166-1 alpha-2 code that the rules accept.
func IsCountry(s string) bool { return len(s) == 2 && listed(countries, s) }

// Countries returns the codes that IsCountry accepts.
func Countries() []string { return strings.Fields(countries) }

// HasCountry reports whether a member's id begins with such a code, or with xx, which stands for
// none. Only new ids are held to it, because an id never changes.
func HasCountry(id string) bool {
	code, _, _ := strings.Cut(id, "-")
	return code == "xx" || IsCountry(strings.ToUpper(code))
}

func isCurrency(s string) bool { return len(s) == 3 && listed(currencies, s) }

// listed searches codes of equal length, sorted and each followed by a space.
func listed(list, code string) bool {
	step := len(code) + 1
	low, high := 0, len(list)/step
	for low < high {
		mid := (low + high) / 2
		switch at := list[mid*step : mid*step+len(code)]; {
		case at == code:
			return true
		case at < code:
			low = mid + 1
		default:
			high = mid
		}
	}
	return false
}
