amend: terminus
reason: Commuters asked where the cameras are.
reveal: deployment.sites
