exports.loanDays = 28;
