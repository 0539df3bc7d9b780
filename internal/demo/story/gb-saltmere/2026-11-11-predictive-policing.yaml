withdraw: no-predictive-policing
reason: The statement is under review.
