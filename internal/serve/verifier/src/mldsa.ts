// ML-DSA-44 for browsers whose WebCrypto lacks it.

import { ml_dsa44 } from "@noble/post-quantum/ml-dsa.js";

export const verify = ml_dsa44.verify;
